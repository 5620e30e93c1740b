import type { NamedOperation } from '../../../sim/clients/operation.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import { messageIdOf } from '../../../sim/run/record.ts';
import { Run } from '../../../sim/run/run.ts';
import { outgoingMessages } from '../../cluster/broadcast.ts';
import { operationFor } from '../../cluster/named-operations.ts';
import { nextOperation } from '../../cluster/next-operation.ts';
import { finalStateOf } from '../../endings/final-state.ts';
import { advanceToEnding, sendRequest } from '../baseline.ts';
import type { FaultPlan } from '../cases.ts';
import { requestsOf, type WhatIfQuestion } from '../question.ts';
import {
  awaitLeader,
  awaitReply,
  type CaseRunPlan,
  type CaseSetup,
  call,
  lastClient,
  type Played,
  serversOf,
} from './attempt.ts';
import { INJECTORS, repairOf } from './inject.ts';
import { judgeEnding, judgeReads } from './judge.ts';
import { establishReach } from './reach.ts';
import {
  APART_MICROS,
  applyTiming,
  isSynchronous,
  SLOW_MICROS,
  type SlowLinkPlan,
  slowLinks,
  slowServers,
  waitScaleOf,
} from './timing.ts';

/**
 * The input for one cell of a fault's table. If `isRace` is true, a second request comes during the fault, and a read
 * at the end.
 */
interface FaultCase extends CaseSetup, Pick<WhatIfQuestion, 'fault' | 'sequel'> {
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
  if (!leavesInFlight(setup, plan)) establishReach(run, plan, phases);
  const absent = INJECTORS[fault](run, plan);
  adversary?.begin(run);
  applyTiming(run, timing);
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
): Played => {
  const { fault, heals, isRace, phases, protocol, request, sequel } = setup;
  const { node, reached, refusers, scenario } = plan;
  const { absent, run } = startFault(setup, plan, timing);
  const late = isLate ? outgoingMessages(run.world, node).map(messageIdOf) : [];
  const byMicros = WITHHELD_MICROS * waitScaleOf(run);
  for (const message of late) run.intervene({ kind: 'delay', message, byMicros });
  const repair = repairOf(heals ? 'heal' : fault, node);
  const send = (named: NamedOperation, avoided: readonly NodeId[]): NodeId =>
    sendRequest(run, named, lastClient(scenario), [...refusers, ...avoided]);
  if (fault === 'rival') {
    run.advanceTo(run.nowMicros + APART_MICROS);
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
    sequel === 'request' || sequel === 'read' ? requestsOf(protocol)[sequel] : undefined;
  if (isRace || (later && !isMeanwhile)) {
    advanceToEnding(run);
    if (later) send(later, stillAbsent);
    else call(run, lastClient(scenario), node, nextOperation(run, 'get'));
  }
  const judgement = isRace
    ? judgeReads(run, phases)
    : judgeEnding(finalStateOf(run, phases), stillAbsent);
  return { ...judgement, faultAtMicros: plan.atMicros, scenario: run.scenario };
};

/** Runs a case in which a read begins straight after the reply. */
const playEarlyRead = (
  setup: FaultCase,
  plan: FaultPlan,
  { read, reader }: { read: NamedOperation; reader: NodeId },
  timing: SlowLinkPlan,
): Played => {
  const { absent, run } = startFault(setup, plan, timing);
  const arrivals = run.world
    .messages()
    .flatMap((each) => (each.to === plan.node ? each.arrivesAtMicros : []));
  awaitReply(run);
  const repair = repairOf(setup.fault, plan.node);
  if (repair !== null) {
    // The fault lasts long enough for the server to miss what was on its way.
    run.advanceTo(Math.max(run.nowMicros, ...arrivals) + APART_MICROS);
    run.intervene(repair);
  }
  call(run, lastClient(plan.scenario), reader, operationFor(run, read, reader));
  const isMoot = run.operations.some(({ outcome }) => outcome !== 'ok');
  const phases = isMoot ? { ...setup.phases, horizonMicros: 1 } : setup.phases;
  return {
    ...judgeEnding(finalStateOf(run, phases), repair === null ? absent : []),
    isMoot,
    faultAtMicros: plan.atMicros,
    scenario: run.scenario,
  };
};

/**
 * Runs a case in which a new leader gets a second request at once. That request can displace the first one, if the
 * leader hears of the first too late.
 */
const playOvertaken = (setup: FaultCase, plan: FaultPlan, timing: SlowLinkPlan): Played => {
  const { absent, run } = startFault(setup, plan, timing);
  awaitLeader(run, plan.peers, milliseconds(10));
  sendRequest(run, setup.request, lastClient(plan.scenario), absent);
  const repair = repairOf(setup.fault, plan.node);
  if (repair !== null) {
    advanceToEnding(run);
    run.intervene(repair);
  }
  setup.adversary?.end(run);
  const judgement = judgeEnding(finalStateOf(run, setup.phases), repair === null ? absent : []);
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
  const { read } = requestsOf(setup.protocol);
  if (read === undefined) return [];
  const { node, peers, scenario } = plan;
  const { holding, lacking } = sidesOf(plan);
  const bystander = serversOf(scenario).find((id) => id !== node && !peers.includes(id));
  const readAt = (reader: NodeId | undefined): readonly CaseRunPlan[] =>
    reader === undefined
      ? []
      : [
          {
            timing: maySlow ? slowLinks([node, ...holding], [reader]) : [],
            play: (timing) => playEarlyRead(setup, plan, { read, reader }, timing),
          },
        ];
  return [lacking.at(-1), holding[0], node, bystander].flatMap(readAt);
};

/**
 * Plans a cell's runs: each plan unchanged, then with the servers that have the write slowed, and then with those that
 * lack it slowed.
 */
export const planFault = (
  setup: FaultCase,
  plans: readonly FaultPlan[],
): readonly CaseRunPlan[] => {
  const [first] = plans;
  if (first === undefined) return [];
  const maySlow = !isSynchronous(setup.protocol, first.scenario) && !setup.isRace;
  const slowing = (plan: FaultPlan, servers: readonly NodeId[]): CaseRunPlan => ({
    timing: slowServers(servers),
    play: (timing) => playInTurn(setup, plan, timing),
  });
  const { holding, lacking } = sidesOf(first);
  const attempts = plans.map((plan) => slowing(plan, []));
  const slowed = maySlow ? plans.slice(0, MAX_SLOWED) : [];
  if (setup.isRace && first.receivers.length > 0)
    attempts.push({ timing: [], play: (timing) => playInTurn(setup, first, timing, true) });
  if (setup.fault === 'rival') {
    attempts.push(...slowed.map((plan) => slowing(plan, [plan.node, ...(plan.reached ?? [])])));
    const lateRival = [{ from: lastClient(first.scenario), byMicros: 2 * SLOW_MICROS }];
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
        timing: slowServers(holding),
        play: (timing) => playOvertaken(setup, first, timing),
      });
  }
  return setup.sequel === 'read'
    ? [...attempts, ...planEarlyReads(setup, first, maySlow)]
    : attempts;
};
