/** Tests what is said of each write against a black box: repair everything, and read each key through every server. */

import { lostWritesOf } from '../../../check/durability/run-lost-writes.ts';
import { createGuaranteeJudge } from '../../../check/run/judge-guarantee.ts';
import { elementsOf } from '../../../sim/clients/elements.ts';
import type { OperationRecord } from '../../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../../sim/data/identifiers.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import type { Phases } from '../../../sim/protocol/phases.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { storedCopiesAt } from '../../cluster/copies.ts';
import { finalClaimsOf } from '../../endings/final-state.ts';
import { resultReportOf } from '../../model/report.ts';
import { generateLossyRun, type ValueNamingScheme } from './lossy-runs.ts';

type Write = OperationRecord & { readonly key: string; readonly value: string };

/** What the reads show of a write that is called lost, or that they all miss. */
interface ReadBack {
  /** `rollback` and `unreachable copy` are the two limits that the manual states. */
  readonly kind: 'confirmed loss' | 'rollback' | 'unreachable copy' | 'false loss' | 'hidden loss';
  readonly write: string;
}

const ROLLBACK_MONITORS = [
  'raft/acknowledged-writes-last',
  'primary-backup/acknowledged-writes-last',
];
const NAMINGS: readonly ValueNamingScheme[] = [
  'plain',
  'repeated',
  'awkward values',
  'awkward keys',
];
const WAIT_MICROS = seconds(3);
const READ_TIMEOUT_MICROS = seconds(8);

const serversWith = ({ world }: Run, status: string): readonly NodeId[] =>
  world.nodeIds.filter((id) => isServerId(id) && world.node(id).status === status);

const wait = (run: Run): void => void run.advanceTo(run.nowMicros + WAIT_MICROS);

const playActions = (protocol: Protocol, scenario: Scenario): Run => {
  const run = Run.start(protocol, scenario);
  run.advanceTo(scenario.script.at(-1)?.atMicros ?? 0);
  return run;
};

const repair = (run: Run): void => {
  const destroyed = run.scenario.script.flatMap(({ intervention: action }) =>
    action.kind === 'kill' && action.destroys ? action.node : [],
  );
  run.intervene({ kind: 'heal' });
  for (const node of serversWith(run, 'down'))
    if (!destroyed.includes(node)) run.intervene({ kind: 'restart', node });
};

/** Returns the values that a read through one server returns, or null if it fails. */
const readThrough = (run: Run, key: string, to: NodeId): readonly string[] | null => {
  const count = run.operations.length;
  const untilMicros = run.nowMicros + READ_TIMEOUT_MICROS;
  run.intervene({ kind: 'operation', client: 'c2', operation: { kind: 'get', key }, to });
  const read = () =>
    run.operations
      .slice(count)
      .find(({ operation }) => operation.kind === 'get' && operation.key === key);
  while ((read()?.outcome ?? 'open') === 'open' && run.nowMicros < untilMicros)
    run.advanceTo(run.nowMicros + milliseconds(50));
  const result = read()?.result;
  return result?.kind === 'value' ? elementsOf(result) : null;
};

/** Returns every value that a key's reads return, or null if no server answers. */
const readEverywhere = (run: Run, key: string): readonly string[] | null => {
  const replies = serversWith(run, 'up')
    .map((id) => readThrough(run, key, id))
    .filter((reply) => reply !== null);
  return replies.length > 0 ? replies.flat() : null;
};

const listWrites = ({ operations }: Run): readonly Write[] =>
  operations.flatMap((record) => {
    const { operation } = record;
    return operation.kind === 'put'
      ? { ...record, key: operation.key, value: operation.value }
      : [];
  });

const precedes = (one: Write, other: Write): boolean =>
  one.outcome === 'ok' && (one.completedByEvent ?? 0) <= other.invokedByEvent;

const hasCopy = (run: Run, { id, key, value }: Write): boolean =>
  serversWith(run, 'up')
    .map((server) => storedCopiesAt(run, server))
    .flatMap(({ copies, logs = [] }) => [
      ...copies,
      ...logs.flatMap(({ copyAt, length }) =>
        Array.from({ length }, (_, index) => copyAt(index + 1)),
      ),
    ])
    .some((copy) =>
      copy?.request ? copy.request === id : copy?.key === key && copy.value === value,
    );

/** Lets the last action take its course. Returns the requests that the verdict lists, that rows call lost, and that are green. */
const collectClaims = (run: Run, phases: Phases<never>) => {
  const { allows, fates } = finalClaimsOf(run, phases);
  const reports = fates.map((fate) => ({ id: fate.request.id, ...resultReportOf(fate, allows) }));
  wait(run);
  return {
    listed: lostWritesOf(run).ids,
    lost: reports.flatMap(({ id, kind }) => (kind === 'lost' || kind === 'will-be-lost' ? id : [])),
    green: reports.flatMap(({ id, tone }) => (tone === 'good' ? id : [])),
    isUnsafe:
      !createGuaranteeJudge(run)('no-lost-writes', { atMicros: null }).promised ||
      Boolean(run.scenario.rulesOff?.length),
  };
};

/** Compares what a run says of its acknowledged writes, before and after a repair, with what reads then return. */
export const verifyWritesByReadingBack = (
  protocol: Protocol,
  phases: Phases<never>,
  seed: number,
): readonly ReadBack[] => {
  const naming = NAMINGS[seed % NAMINGS.length] ?? 'plain';
  const run = playActions(protocol, generateLossyRun(protocol, seed, naming));
  const before = collectClaims(run, phases);
  repair(run);
  const after = collectClaims(run, phases);
  const acknowledged = listWrites(run).filter(({ outcome }) => outcome === 'ok');
  const keys = new Set(acknowledged.map(({ key }) => key));
  const reads = new Map([...keys].map((key) => [key, readEverywhere(run, key)]));
  const calledLost = [before, after].flatMap(({ listed, lost }) => [...listed, ...lost]);
  const classify = (write: Write): ReadBack['kind'] | null => {
    const values = reads.get(write.key);
    if (!values) return null;
    const sources = listWrites(run).filter(
      ({ key, value }) => key === write.key && values.includes(value),
    );
    if (sources.every((source) => precedes(source, write))) {
      const isListed = after.listed.includes(write.id);
      if (isListed && !after.green.includes(write.id)) return 'confirmed loss';
      if (acknowledged.some((next) => next.key === write.key && precedes(write, next))) return null;
      return !isListed && after.isUnsafe && hasCopy(run, write)
        ? 'unreachable copy'
        : 'hidden loss';
    }
    // A read of a repeated value does not say which write it returns. `findNameDependentLosses` covers those.
    const isRead = sources.filter(({ value }) => value === write.value).length === 1;
    if (!isRead || !calledLost.includes(write.id)) return null;
    const isRolledBack = run.broken.some(({ monitor }) => ROLLBACK_MONITORS.includes(monitor.id));
    return isRolledBack ? 'rollback' : 'false loss';
  };
  return acknowledged.flatMap((write) => {
    const kind = classify(write);
    return kind === null ? [] : { kind, write: `${write.id} ${write.key}=${write.value}` };
  });
};

/** Returns a run's losses before and after its repair, and its events without their content. */
const traceLosses = (protocol: Protocol, scenario: Scenario) => {
  const run = playActions(protocol, scenario);
  const listLosses = (moment: string): readonly string[] => {
    wait(run);
    const { ids, verdict } = lostWritesOf(run);
    const status = verdict.kind === 'holds' ? [] : [verdict.kind];
    return [...status, ...ids].map((each) => `${each} ${moment} the repair`);
  };
  const before = listLosses('before');
  repair(run);
  const losses = [...before, ...listLosses('after')];
  return {
    losses,
    events: [...run.records].map(({ atMicros, node }) => `${node} ${atMicros}`).join(),
  };
};

/** Lists the losses that other names add or hide, and those that repeated values add. */
export const findNameDependentLosses = (protocol: Protocol, seed: number): readonly string[] => {
  const plain = traceLosses(protocol, generateLossyRun(protocol, seed, 'plain'));
  return NAMINGS.slice(1).flatMap((naming) => {
    const { events, losses } = traceLosses(protocol, generateLossyRun(protocol, seed, naming));
    // A key that hashes to other servers makes another run.
    if (events !== plain.events) return [];
    const hidden =
      naming === 'repeated' ? [] : plain.losses.filter((each) => !losses.includes(each));
    return [
      ...losses
        .filter((each) => !plain.losses.includes(each))
        .map((each) => `${naming}: adds ${each}`),
      ...hidden.map((each) => `${naming}: hides ${each}`),
    ];
  });
};
