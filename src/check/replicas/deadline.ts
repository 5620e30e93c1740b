/** When replicas must have converged: some time after the last fault and the last write. */

import { isRead } from '../../sim/clients/operation.ts';
import { type OperationId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { effectsByKind } from '../../sim/machine/effects-by-kind.ts';
import { isRequest } from '../../sim/machine/wire.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Cluster } from '../../sim/run/cluster.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import {
  degradationAfter,
  degradationIn,
  isLinkReset,
  linkChangesInForce,
} from '../../sim/scenario/degradation.ts';
import type { Degradation, LinkSettings, ScriptEntry } from '../../sim/scenario/intervention.ts';
import { longestExtraDelayMicros } from '../../sim/scenario/round-trip.ts';
import { defaultLinkSettings, type Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf, serverIds } from '../../sim/world/nodes.ts';

/** The default time allowed for convergence after the last fault and the last write. */
const USUALLY_WITHIN_MICROS: Micros = 1_000_000;

/** On slow links, convergence may take this many message delays. */
const MESSAGES_IN_A_ROW = 20;

/** What the links mean for convergence. */
interface Allowance {
  /** The time allowed for convergence. */
  readonly withinMicros: Micros;
  /** When the last change to a lossy or slow network took full effect, or 0. Messages that were sent before it are still slow. */
  readonly restoredAtMicros: Micros;
  /** The highest probability that a link loses a message. */
  readonly loss: number;
}

/** Returns the values of a link setting that are in force. The first is that of the whole network. */
const linkSettingsAfter = <Name extends keyof LinkSettings>(
  { network }: Scenario,
  done: readonly ScriptEntry[],
  name: Name,
): readonly NonNullable<LinkSettings[Name]>[] => {
  const initial: LinkSettings = { ...defaultLinkSettings, ...network };
  const values = new Map<string, LinkSettings[Name] | undefined>([['>', initial[name]]]);
  const changes = linkChangesInForce(done.map(({ intervention }) => intervention));
  for (const { from = '', settings, to = '' } of changes) {
    if (settings[name] === undefined) continue;
    if (from + to === '') values.clear();
    values.set(`${from}>${to}`, settings[name]);
  }
  return [...values.values()].flatMap((value) => (value === undefined ? [] : [value]));
};

/** Returns the allowance for convergence after the script entries that are `done`. */
export const allowanceAfter = (
  protocol: Protocol,
  scenario: Scenario,
  done: readonly ScriptEntry[],
  degradation: Degradation | undefined,
): Allowance => {
  const network = linkSettingsAfter(scenario, done, 'latencyMicros').slice(0, 1);
  const between = scenario.regions?.latencyMicros.flat() ?? [];
  const slowest = Math.max(...[...network, ...between].map(([, most]) => most));
  const changedAtMicros = done.flatMap(({ atMicros, intervention }) =>
    isLinkReset(intervention) || degradationIn(intervention) ? atMicros : [],
  );
  return {
    withinMicros: Math.max(
      protocol.convergesWithin?.(scenario.nodes, parametersOf(protocol, scenario)) ??
        USUALLY_WITHIN_MICROS,
      MESSAGES_IN_A_ROW * (slowest + (degradation?.extraDelayMicros ?? 0)),
    ),
    restoredAtMicros: Math.max(0, ...changedAtMicros) + longestExtraDelayMicros(done),
    loss: Math.max(degradation?.loss ?? 0, ...linkSettingsAfter(scenario, done, 'loss')),
  };
};

/** Whether an event delivers a client's write that was delayed on its way. */
export const deliversDelayedWrite = (record: EventRecord): boolean => {
  if (record.kind !== 'deliver' || record.message.delayed === undefined) return false;
  const { message } = record.message;
  return isRequest(message) && !isRead(message.operation.kind);
};

/** The deadline for convergence, and all that it depends on. */
export interface Deadline {
  /** Infinite while a server is stopped, a link is cut or lossy, messages are held, or a write is pending. */
  readonly dueAtMicros: Micros;
  readonly cluster: Cluster;
  readonly isHolding: boolean;
  readonly linkChanges: readonly ScriptEntry[];
  readonly degradation: Degradation | undefined;
  readonly allowance: Allowance;
  readonly pendingWrites: readonly OperationId[];
  /** When the last fault or write ended. */
  readonly quietAtMicros: Micros;
}

/** Returns the deadline of a run without events. */
export const initialDeadline = (protocol: Protocol, scenario: Scenario): Deadline => ({
  dueAtMicros: Number.POSITIVE_INFINITY,
  cluster: new Cluster(serverIds(scenario)),
  isHolding: false,
  linkChanges: [],
  degradation: undefined,
  allowance: allowanceAfter(protocol, scenario, [], undefined),
  pendingWrites: [],
  quietAtMicros: 0,
});

const afterFault = (deadline: Deadline, record: EventRecord): Partial<Deadline> | null => {
  const cluster = deadline.cluster.copy();
  if (!cluster.observe(record)) return null;
  return { cluster, ...(deadline.cluster.isFaulty && { quietAtMicros: record.atMicros }) };
};

const afterLinkChange = (
  protocol: Protocol,
  scenario: Scenario,
  deadline: Deadline,
  entry: ScriptEntry,
): Partial<Deadline> | null => {
  const { atMicros, intervention } = entry;
  if (intervention.kind === 'hold' || intervention.kind === 'release')
    return { isHolding: intervention.kind === 'hold', quietAtMicros: atMicros };
  if (intervention.kind !== 'setLink' && !isLinkReset(intervention)) return null;
  const linkChanges = [...deadline.linkChanges, entry];
  const degradation = degradationAfter(deadline.degradation, intervention);
  const allowance = allowanceAfter(protocol, scenario, linkChanges, degradation);
  const isRepair = allowance.loss < deadline.allowance.loss;
  return { linkChanges, degradation, allowance, ...(isRepair && { quietAtMicros: atMicros }) };
};

const afterWrite = ({ pendingWrites }: Deadline, record: EventRecord): Partial<Deadline> | null => {
  const { ends, invocations } = effectsByKind(record.effects);
  const ended = ends.map(({ request }) => operationIdOf(request));
  const started = invocations.flatMap(({ operation: { kind }, request }) =>
    isRead(kind) || kind === 'administer' ? [] : operationIdOf(request),
  );
  const open = [...pendingWrites, ...started].filter((id) => !ended.includes(id));
  return started.length > 0 || open.length < pendingWrites.length || deliversDelayedWrite(record)
    ? { pendingWrites: open, quietAtMicros: record.atMicros }
    : null;
};

/** Returns the deadline after an event. It is the same object unless the event is a fault, a repair or part of a write. */
export const deadlineAfter = (
  protocol: Protocol,
  scenario: Scenario,
  deadline: Deadline,
  record: EventRecord,
): Deadline => {
  const isAction = record.kind === 'intervention' && record.skipped === undefined;
  const fault = isAction || record.kind === 'start' ? afterFault(deadline, record) : null;
  const other = isAction
    ? afterLinkChange(protocol, scenario, deadline, record.entry)
    : afterWrite(deadline, record);
  if (fault === null && other === null) return deadline;
  const next = { ...deadline, ...fault, ...other };
  const { loss, restoredAtMicros, withinMicros } = next.allowance;
  const isQuiet =
    !next.cluster.isFaulty && !next.isHolding && loss === 0 && next.pendingWrites.length === 0;
  const dueAtMicros = Math.max(next.quietAtMicros, restoredAtMicros) + withinMicros;
  return { ...next, dueAtMicros: isQuiet ? dueAtMicros : Number.POSITIVE_INFINITY };
};
