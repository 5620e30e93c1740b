import type { NamedOperation } from '../../../sim/clients/operation.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import { messageIdOf } from '../../../sim/run/record.ts';
import { Run } from '../../../sim/run/run.ts';
import { outgoingMessages } from '../../cluster/broadcast.ts';
import { operationForButton } from '../../cluster/named-operations.ts';
import { nextDefaultOperation } from '../../cluster/next-operation.ts';
import { finalClaimsOf } from '../../endings/final-state.ts';
import { advanceToEnding, sendRequest } from '../baseline.ts';
import type { FaultPlan } from '../cases.ts';
import { type WhatIfQuestion, whatIfRequestsOf } from '../question.ts';
import {
  awaitLeader,
  awaitReply,
  type CaseRunPlan,
  type FinishedCaseRun,
  secondRequestClient,
  sendAndAwaitReply,
  serversOf,
  type WhatIfCaseSetup,
} from './attempt.ts';
import { FAULT_INJECTORS, repairActionOf } from './inject.ts';
import { judgeCaseRun, judgeWritesByLaterReads } from './judge.ts';
import { deliverToReachedServers } from './reach.ts';
import {
  applySlowLinkPlan,
  assumesSynchrony,
  latencyScaleVersusFreePlay,
  SEPARATE_ACTIONS_MICROS,
  SLOW_LINK_MICROS,
  type SlowLinkPlan,
  slowLinksPlan,
  slowServersPlan,
} from './timing.ts';

/**
 * The input for one cell of a fault's table. If `isRace` is true, a second request comes during the fault, and a read
 * at the end.
 */
interface FaultCase extends WhatIfCaseSetup, Pick<WhatIfQuestion, 'fault' | 'sequel'> {
  readonly isRace: boolean;
  /** True if the table's columns say which servers the faulty server's last messages have reached. */
  readonly hasReaches: boolean;
}

/** The number of plans that are also run with slow links from the servers that have the write. */
const MAX_SLOWED = 3;

/** The delay that holds a message back until the case delivers it explicitly. */
const WITHHELD_MICROS = seconds(10);

/**
 * Whether to leave the faulty server's outgoing messages in flight, so that the fault itself decides what becomes of
 * them.
 */
const leavesInFlight = ({ fault, hasReaches }: FaultCase, plan: FaultPlan): boolean =>
  fault === 'isolate' || fault === 'heal'
    ? plan.reached?.length === 0
    : !hasReaches && plan.receivers.length > 0 && (fault === 'pause' || fault === 'partition');

const startFault = (setup: FaultCase, plan: FaultPlan, timing: SlowLinkPlan) => {
  const { adversary, fault, phases, protocol } = setup;
  const run = Run.start(protocol, plan.scenario, { monitors: false });
  run.advanceTo(plan.atMicros);
  if (!leavesInFlight(setup, plan)) deliverToReachedServers(run, plan, phases);
  const absent = FAULT_INJECTORS[fault](run, plan);
  adversary?.begin(run);
  applySlowLinkPlan(run, timing);
  return { absent, run };
};

/**
 * Runs a case in which each action waits until the previous one has had its result. Only a rival request does not wait.
 * If `isLate` is true, the faulty server's last messages arrive only when the fault ends.
 */
const playInTurn = (
  setup: FaultCase,
  plan: FaultPlan,
  timing: SlowLinkPlan,
  isLate = false,
): FinishedCaseRun => {
  const { fault, heals, isRace, phases, protocol, request, sequel } = setup;
  const { node, reached, refusers, scenario } = plan;
  const { absent, run } = startFault(setup, plan, timing);
  const late = isLate ? outgoingMessages(run.world, node).map(messageIdOf) : [];
  const byMicros = WITHHELD_MICROS * latencyScaleVersusFreePlay(run);
  for (const message of late) run.intervene({ kind: 'delay', message, byMicros });
  const repair = repairActionOf(heals ? 'heal' : fault, node);
  const send = (named: NamedOperation, avoided: readonly NodeId[]): NodeId =>
    sendRequest(run, named, secondRequestClient(scenario), [...refusers, ...avoided]);
  if (fault === 'rival') {
    run.advanceTo(run.nowMicros + SEPARATE_ACTIONS_MICROS);
    send(request, protocol.needsLeader === false ? [node, ...(reached ?? [])] : []);
  }
  // A server that was paused or cut off should return to a cluster that has moved on.
  const isMeanwhile = sequel === 'request' && (fault === 'pause' || fault === 'heal');
  if (isMeanwhile) advanceToEnding(run);
  if (isMeanwhile || isRace) send(request, absent);
  if (repair !== null) {
    if (isRace) awaitReply(run);
    else advanceToEnding(run);
    for (const message of late)
      if (run.world.message(message)) run.intervene({ kind: 'deliverNow', message });
    run.intervene(repair);
  }
  setup.adversary?.end(run);
  const stillAbsent = repair === null ? absent : [];
  const later =
    sequel === 'request' || sequel === 'read' ? whatIfRequestsOf(protocol)[sequel] : undefined;
  if (isRace || (later && !isMeanwhile)) {
    advanceToEnding(run);
    if (later) send(later, stillAbsent);
    else
      sendAndAwaitReply(run, secondRequestClient(scenario), node, nextDefaultOperation(run, 'get'));
  }
  const judgement = isRace
    ? judgeWritesByLaterReads(run, phases)
    : judgeCaseRun(finalClaimsOf(run, phases), stillAbsent);
  return { ...judgement, faultAtMicros: plan.atMicros, scenario: run.scenario };
};

/** Runs a case in which a read begins straight after the reply. */
const playEarlyRead = (
  setup: FaultCase,
  plan: FaultPlan,
  { read, reader }: { read: NamedOperation; reader: NodeId },
  timing: SlowLinkPlan,
): FinishedCaseRun => {
  const { absent, run } = startFault(setup, plan, timing);
  const arrivals = run.world
    .messages()
    .flatMap((each) => (each.to === plan.node ? each.arrivesAtMicros : []));
  awaitReply(run);
  const repair = repairActionOf(setup.fault, plan.node);
  if (repair !== null) {
    // The fault lasts long enough for the server to miss what was on its way.
    run.advanceTo(Math.max(run.nowMicros, ...arrivals) + SEPARATE_ACTIONS_MICROS);
    run.intervene(repair);
  }
  sendAndAwaitReply(
    run,
    secondRequestClient(plan.scenario),
    reader,
    operationForButton(run, read, reader),
  );
  const isMoot = run.operations.some(({ outcome }) => outcome !== 'ok');
  const phases = isMoot ? { ...setup.phases, horizonMicros: 1 } : setup.phases;
  return {
    ...judgeCaseRun(finalClaimsOf(run, phases), repair === null ? absent : []),
    isMoot,
    faultAtMicros: plan.atMicros,
    scenario: run.scenario,
  };
};

/**
 * Runs a case in which a new leader gets a second request at once. That request can displace the first one, if the
 * leader hears of the first too late.
 */
const playOvertaken = (
  setup: FaultCase,
  plan: FaultPlan,
  timing: SlowLinkPlan,
): FinishedCaseRun => {
  const { absent, run } = startFault(setup, plan, timing);
  awaitLeader(run, plan.peers, milliseconds(10));
  sendRequest(run, setup.request, secondRequestClient(plan.scenario), absent);
  const repair = repairActionOf(setup.fault, plan.node);
  if (repair !== null) {
    advanceToEnding(run);
    run.intervene(repair);
  }
  setup.adversary?.end(run);
  const judgement = judgeCaseRun(finalClaimsOf(run, setup.phases), repair === null ? absent : []);
  const isMoot = judgement.outcome !== 'second';
  return {
    ...judgement,
    detail: 'if another write follows',
    isMoot,
    faultAtMicros: plan.atMicros,
    scenario: run.scenario,
  };
};

/** Divides the other servers that take part by whether the last messages reach them. */
const sidesOf = ({ peers, reached, receivers }: FaultPlan) => {
  const holding = reached ?? receivers;
  return { holding, lacking: peers.filter((id) => !holding.includes(id)) };
};

/**
 * Plans runs with a read straight after the reply: at a server that lacks the write, one that has it, the faulty
 * server, and one that takes no part.
 */
const planEarlyReads = (
  setup: FaultCase,
  plan: FaultPlan,
  maySlow: boolean,
): readonly CaseRunPlan[] => {
  const { read } = whatIfRequestsOf(setup.protocol);
  if (read === undefined) return [];
  const { node, peers, scenario } = plan;
  const { holding, lacking } = sidesOf(plan);
  const bystander = serversOf(scenario).find((id) => id !== node && !peers.includes(id));
  const readAt = (reader: NodeId | undefined): readonly CaseRunPlan[] =>
    reader === undefined
      ? []
      : [
          {
            timing: maySlow ? slowLinksPlan([node, ...holding], [reader]) : [],
            play: (timing) => playEarlyRead(setup, plan, { read, reader }, timing),
          },
        ];
  return [lacking.at(-1), holding[0], node, bystander].flatMap(readAt);
};

/**
 * Plans a cell's runs: each plan unchanged, then with the servers that have the write slowed, and then with those that
 * lack it slowed.
 */
export const planFaultRuns = (
  setup: FaultCase,
  plans: readonly FaultPlan[],
): readonly CaseRunPlan[] => {
  const [first] = plans;
  if (first === undefined) return [];
  const maySlow = !assumesSynchrony(setup.protocol, first.scenario) && !setup.isRace;
  const slowing = (plan: FaultPlan, servers: readonly NodeId[]): CaseRunPlan => ({
    timing: slowServersPlan(servers),
    play: (timing) => playInTurn(setup, plan, timing),
  });
  const { holding, lacking } = sidesOf(first);
  const attempts = plans.map((plan) => slowing(plan, []));
  const slowed = maySlow ? plans.slice(0, MAX_SLOWED) : [];
  if (setup.isRace && first.receivers.length > 0)
    attempts.push({ timing: [], play: (timing) => playInTurn(setup, first, timing, true) });
  if (setup.fault === 'rival') {
    attempts.push(...slowed.map((plan) => slowing(plan, [plan.node, ...(plan.reached ?? [])])));
    const lateRival = [
      { from: secondRequestClient(first.scenario), byMicros: 2 * SLOW_LINK_MICROS },
    ];
    attempts.push({ ...slowing(first, []), timing: lateRival });
  } else if (maySlow && first.reached !== null && holding.length > 0) {
    attempts.push(
      ...slowed.map((plan) => slowing(plan, plan.reached ?? [])),
      slowing(first, lacking),
    );
    const canBeOutvoted =
      2 * lacking.length > first.scenario.nodes && setup.protocol.needsLeader !== false;
    if (canBeOutvoted && setup.sequel === 'nothing' && setup.fault !== 'lose')
      attempts.push({
        isLastResort: true,
        timing: slowServersPlan(holding),
        play: (timing) => playOvertaken(setup, first, timing),
      });
  }
  return setup.sequel === 'read'
    ? [...attempts, ...planEarlyReads(setup, first, maySlow)]
    : attempts;
};
