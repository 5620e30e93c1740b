import type { NamedOperation, Operation, OperationRecord } from '../../../sim/clients/operation.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { type Micros, milliseconds, seconds } from '../../../sim/data/time.ts';
import type { Phases } from '../../../sim/protocol/phases.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { TableLevel, Tables } from '../../../sim/protocol/tables.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { currentLeader } from '../../cluster/leader.ts';
import type { CaseRunJudgement } from './judge.ts';
import { latencyScaleVersusFreePlay, type SlowLinkPlan } from './timing.ts';

/** Controls the network in a search for a run that refutes a protocol's predicted result. */
export interface NetworkAdversary {
  /** Called as soon as the situation that the case's heading describes has been set up. */
  readonly begin: (run: Run) => void;
  /** Stops the losses and delays, so that progress can be judged. */
  readonly end: (run: Run) => void;
}

/** The input for planning the runs of one cell of a What if table. */
export interface WhatIfCaseSetup
  extends Pick<TableLevel, 'count' | 'heals' | 'skewMicros' | 'writes'>,
    Pick<Tables, 'collisionNote'> {
  readonly protocol: Protocol;
  readonly phases: Phases<never>;
  readonly scenario: Scenario;
  readonly request: NamedOperation;
  readonly adversary?: NetworkAdversary | undefined;
}

/** A finished run of a case. When the user opens it, it plays from `faultAtMicros`. */
export interface FinishedCaseRun extends CaseRunJudgement {
  readonly scenario: Scenario;
  readonly faultAtMicros: Micros;
  /**
   * True if the run never reached the situation in question, as when a server refuses a read. Such a run counts only if
   * all the cell's runs are like it.
   */
  readonly isMoot?: boolean;
}

/** One way to run a case, with the link delays (`timing`) that the table tries it with. */
export interface CaseRunPlan {
  readonly timing: SlowLinkPlan;
  /** True if this attempt is tried only when the request has taken effect in all earlier runs. */
  readonly isLastResort?: true;
  readonly play: (timing: SlowLinkPlan) => FinishedCaseRun;
}

const MAX_WAIT_MICROS = seconds(3);
/** The time for a new leader to bring its followers up to date. */
const TAKEOVER_MICROS = milliseconds(200);

const advanceUntil = (run: Run, stepMicros: Micros, isDone: () => boolean): void => {
  const limitMicros = MAX_WAIT_MICROS * latencyScaleVersusFreePlay(run);
  for (let waited = 0; waited < limitMicros && !isDone(); waited += stepMicros)
    run.advanceTo(run.nowMicros + stepMicros);
};

/** Advances to just after the latest request ends, and returns that request. */
export const awaitReply = (run: Run): OperationRecord | undefined => {
  advanceUntil(run, milliseconds(1), () => run.operations.at(-1)?.outcome !== 'open');
  return run.operations.at(-1);
};

/** Gives the servers `among` time to elect a leader, if the protocol has one, and returns that leader. */
export const awaitLeader = (
  run: Run,
  among: readonly NodeId[],
  usualMicros = TAKEOVER_MICROS,
): NodeId | undefined => {
  const settleMicros = usualMicros * latencyScaleVersusFreePlay(run);
  if (run.protocol.needsLeader !== false)
    advanceUntil(run, settleMicros, () => currentLeader(run, among) !== null);
  run.advanceTo(run.nowMicros + settleMicros);
  return currentLeader(run, among)?.id;
};

/** Sends an operation to a server, and waits for the reply. */
export const sendAndAwaitReply = (
  run: Run,
  client: NodeId,
  to: NodeId,
  operation: Operation,
): OperationRecord | undefined => {
  run.intervene({ kind: 'operation', client, to, operation });
  run.advanceTo(run.nowMicros);
  return awaitReply(run);
};

/** Lists a scenario's servers. */
export const serversOf = ({ nodes }: Scenario): readonly NodeId[] =>
  Array.from({ length: nodes }, (_, index) => `n${index + 1}`);

/** Lists a run's servers, beginning with the leader. */
export const serversWithLeaderFirst = (run: Run): readonly NodeId[] => [
  ...new Set([currentLeader(run)?.id ?? 'n1', ...serversOf(run.scenario)]),
];

/** Returns the client that sends a second request. */
export const secondRequestClient = ({ clients }: Scenario): NodeId => `c${clients.length}`;
