import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { Run } from '../../../sim/run/run.ts';
import { operationForButton } from '../../cluster/named-operations.ts';
import { nextDefaultOperation } from '../../cluster/next-operation.ts';
import { harmOfClaim } from '../../model/harm.ts';
import { resultStyleOfKind } from '../../model/report.ts';
import { startIdleCluster } from '../baseline.ts';
import {
  type CaseRunPlan,
  type FinishedCaseRun,
  secondRequestClient,
  sendAndAwaitReply,
  serversOf,
  type WhatIfCaseSetup,
} from './attempt.ts';
import { claimsWithoutLookahead } from './judge.ts';
import { applySlowLinkPlan, SLOW_LINK_MICROS, type SlowLinkPlan, slowLinksPlan } from './timing.ts';

/** The limit on the number of servers that get the write promptly, and also on the number that get it late. */
const MAX_GROUP = 5;
/** The delay for late messages. It is longer than a coordinator waits, so the coordinator turns to other servers. */
const LATE_MICROS = 4 * SLOW_LINK_MICROS;

const STALE = { outcome: 'damage', label: 'Stale read', detail: '', tone: 'bad' } as const;
const FRESH = { outcome: 'done', label: 'Up to date', detail: '', tone: 'good' } as const;
const MOOT = {
  outcome: 'blocked',
  label: 'Unavailable',
  detail: '',
  tone: 'caution',
  isMoot: true,
} as const;

/** Sets each server's clock to be off by its entry in `errors`. Servers without an entry get the correct time. */
const setClockErrors = (run: Run, errors: Readonly<Record<NodeId, Micros>>): void => {
  for (const node of serversOf(run.scenario)) {
    const byMicros = Math.round(
      run.nowMicros + (errors[node] ?? 0) - run.world.node(node).localMicros,
    );
    if (byMicros !== 0) run.intervene({ kind: 'jumpClock', node, byMicros });
  }
};

/**
 * Plans runs in which a read begins straight after a write's reply. From run to run, the write reaches a growing group
 * of servers promptly and the rest late, and the read goes to one of the rest. `replicas` are the servers that a write
 * involves, its coordinator first.
 */
export const planStaleReads = (
  { adversary, phases, protocol, request, scenario, skewMicros }: WhatIfCaseSetup,
  replicas: readonly NodeId[],
  isOwnWrite: boolean,
): readonly CaseRunPlan[] => {
  const [writer = 'n1'] = replicas;
  const others = serversOf(scenario).filter((id) => !replicas.includes(id));
  const order = [...replicas.slice(0, -1), ...others, ...replicas.slice(-1)];
  const readAt =
    (reader: NodeId) =>
    (timing: SlowLinkPlan): FinishedCaseRun => {
      const run = startIdleCluster(protocol, scenario);
      if (skewMicros !== undefined)
        setClockErrors(run, { [writer]: skewMicros, [reader]: -skewMicros });
      adversary?.begin(run);
      applySlowLinkPlan(run, timing);
      const faultAtMicros = run.interventions.at(-1)?.atMicros ?? run.nowMicros;
      sendAndAwaitReply(run, 'c1', writer, operationForButton(run, request, writer));
      sendAndAwaitReply(
        run,
        isOwnWrite ? 'c1' : secondRequestClient(scenario),
        reader,
        nextDefaultOperation(run, 'get'),
      );
      const { allows, fates } = claimsWithoutLookahead(run, phases);
      const failed = fates.find(({ result }) => result.reply !== 'ok');
      const verdict = fates.some((each) => harmOfClaim(each) === 'damage')
        ? { ...STALE, resultStyle: resultStyleOfKind('stale', allows) }
        : FRESH;
      const text = (failed ?? fates.at(-1))?.text ?? '';
      return {
        ...(failed ? MOOT : verdict),
        text,
        requests: fates.map(({ result }) => result),
        faultAtMicros,
        scenario: run.scenario,
      };
    };
  if (skewMicros !== undefined)
    return order.slice(1, MAX_GROUP + 1).map((reader) => ({ timing: [], play: readAt(reader) }));
  const timings = order.slice(1, MAX_GROUP + 1).map((_, index) => {
    const rest = order.slice(index + 1);
    const late = rest.toSorted(
      (a, b) => Number(replicas.includes(a)) - Number(replicas.includes(b)),
    );
    return slowLinksPlan(order.slice(0, index + 1), late.slice(-MAX_GROUP), LATE_MICROS);
  });
  const reader = order.at(-1) ?? writer;
  return [
    ...timings.map((timing) => ({ timing, play: readAt(reader) })),
    ...[writer, ...others.slice(-1)].map((each) => ({
      timing: slowLinksPlan([writer], [reader]),
      play: readAt(each),
    })),
  ];
};
