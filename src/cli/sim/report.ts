import { judgeStall } from '../../check/changed/failure.ts';
import { ServiceLog, type Unavailability } from '../../check/metrics/availability.ts';
import { distributionOf, type SampleStatistics } from '../../check/metrics/distribution.ts';
import { type Leadership, LeadershipLog } from '../../check/metrics/elections.ts';
import { type MessageCount, MessageCounter } from '../../check/metrics/message-counts.ts';
import { OperationCostLog } from '../../check/metrics/messages-per-operation.ts';
import { type OutcomeLatency, operationLatencies } from '../../check/metrics/operation-latency.ts';
import { overdueMicrosOf, serviceEventsIn } from '../../check/metrics/service-events.ts';
import { ReplicaHistory } from '../../check/replicas/replica-history.ts';
import { judgeRun } from '../../check/run/judge-run.ts';
import { type SkippedStep, skippedStepsOf } from '../../check/run/skipped-steps.ts';
import { TimerUnitCheck } from '../../kit/steps/timer-units.ts';
import {
  compareWithExpectations,
  type ScenarioJudgement,
} from '../../scenario/stories/expectations.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { consoleLinesOf } from '../../sim/machine/console-notes.ts';
import type { Measure } from '../../sim/protocol/parts/properties.ts';
import { underRules } from '../../sim/protocol/under-rules.ts';
import { unreachableReason } from '../../sim/protocol/unreachable.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { endsRunEarly, ScenarioError } from '../../sim/scenario/errors.ts';
import { checkScenario } from '../../sim/world/check-scenario.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import {
  answersOf,
  missingFieldNotes,
  type ReturnedValue,
  returnedValuesOf,
  type StoryAnswerReport,
} from './answers.ts';
import { type RunRequest, startRun } from './start-run.ts';

/** A line that a handler has logged. */
interface ConsoleLine {
  readonly atMicros: Micros;
  readonly node: NodeId | null;
  readonly text: string;
}

/** The report on one run, as `--json` prints it. Times are whole microseconds. */
export interface RunReport extends ScenarioJudgement, Leadership, StoryAnswerReport {
  readonly protocol: string;
  readonly title: string | null;
  readonly seed: number;
  readonly nodes: number;
  readonly clients: number;
  /** The rules that are switched off. If there are any, this is a modified protocol. */
  readonly rulesOff: readonly string[];
  readonly rulesOffFromMicros?: Micros;
  /** The formula of each changed blank. Absent for the original algorithm. */
  readonly changes?: Readonly<Record<string, string>>;
  /** Why no run could reach the initial state, or null if no reason is known. */
  readonly unreachable: string | null;
  readonly endedAtMicros: Micros;
  /** The reason why the run stopped early, or null. The other fields cover the run up to that point. */
  readonly stopped: string | null;
  readonly events: number;
  readonly skipped: readonly SkippedStep[];
  /** Explains script steps and answers that may not be what their authors expect. */
  readonly notes: readonly string[];
  /** Probable mistakes in the protocol's code. */
  readonly warnings: readonly string[];
  readonly console: readonly ConsoleLine[];
  readonly returned: readonly ReturnedValue[];
  /** By message type, in order of appearance. */
  readonly messages: readonly MessageCount[];
  readonly operations: {
    readonly outcomes: readonly OutcomeLatency[];
    /** Over the operations that got a reply; null if none did. */
    readonly messages: SampleStatistics | null;
    readonly messageDelays: SampleStatistics | null;
  };
  readonly unavailability: Unavailability;
  /** The protocol's own metrics. */
  readonly measures: readonly Measure[];
  /** 16 hexadecimal digits that identify the run on every platform. */
  readonly fingerprint: string;
}

const JUMP_NOTE =
  '"jump" changes a clock’s reading but not its timers, which measure durations. It affects a lease that is checked against the clock. To make a timer fire early, use a rate: "clock n1 rate 10".';

/** Advances a run, and returns the reason if it stops early. */
export const playTo = (run: Run, micros: Micros): string | null => {
  try {
    run.advanceTo(micros);
    return null;
  } catch (error) {
    if (!(error instanceof ScenarioError) || !endsRunEarly(error)) throw error;
    return `${error.what} ${error.remedy}`;
  }
};

/** Creates the report's collectors. They see each event once, so that the run is never replayed. */
const createCollectors = ({ protocol, scenario }: RunRequest) => {
  const servers = serverIds(scenario);
  const replicas = new ReplicaHistory(protocol, servers);
  const messages = new MessageCounter();
  const costs = new OperationCostLog();
  const service = new ServiceLog(() => true, overdueMicrosOf(protocol, scenario));
  const leadership = new LeadershipLog({
    servers,
    protocol: { ...protocol, ...underRules(protocol, scenario) },
  });
  const measuring = protocol.measuring?.(scenario);
  const timers = new TimerUnitCheck();
  const logged: ConsoleLine[] = [];
  const observe = (record: EventRecord): void => {
    if (protocol.listsVariables) timers.observe(record);
    for (const text of consoleLinesOf(record))
      logged.push({ atMicros: record.atMicros, node: record.node, text });
    replicas.take(record);
    messages.observe(record);
    costs.observe(record);
    for (const event of serviceEventsIn([record], protocol.applicationErrors))
      service.observe(event);
    leadership.observe(record);
    measuring?.observe(record);
  };
  return { costs, leadership, logged, measuring, messages, observe, replicas, service, timers };
};

/** Runs a scenario once and returns its report. Throws a ScenarioError if it cannot be run. */
export const runAndReport = (order: RunRequest): RunReport => {
  const { protocol, scenario, seed, untilMicros } = order;
  checkScenario(protocol, scenario);
  const { costs, leadership, logged, measuring, messages, observe, replicas, service, timers } =
    createCollectors(order);
  const run = startRun(order, { onNewRecord: observe });
  const stopped = playTo(run, untilMicros);
  const endedAtMicros = run.nowMicros;
  const { operations } = run;
  const answered = costs
    .costs(operations)
    .flatMap(({ messages, messageDelays }) =>
      messageDelays === null ? [] : [{ messages, messageDelays }],
    );
  const verdicts = judgeRun(run, { replicas }).concat(judgeStall(run) ?? []);
  const judgement = compareWithExpectations(run, verdicts);
  const answers = answersOf(order, run);
  const hasWrongAnswer = [...answers.questions, ...answers.expectedValues].some(
    ({ fails }) => fails,
  );
  const hasJump = scenario.script.some(({ intervention }) => intervention.kind === 'jumpClock');
  return {
    protocol: protocol.id,
    title: scenario.title ?? null,
    seed,
    nodes: scenario.nodes,
    clients: scenario.clients.length,
    rulesOff: scenario.rulesOff ?? [],
    ...(scenario.rulesOffFromMicros !== undefined && {
      rulesOffFromMicros: scenario.rulesOffFromMicros,
    }),
    ...(scenario.changes && { changes: scenario.changes }),
    unreachable: unreachableReason(protocol, scenario),
    endedAtMicros,
    stopped,
    events: run.eventCount,
    skipped: skippedStepsOf(run),
    notes: [...(hasJump ? [JUMP_NOTE] : []), ...(stopped === null ? missingFieldNotes(run) : [])],
    warnings: timers.warnings,
    console: logged,
    ...judgement,
    asExpected: judgement.asExpected && !hasWrongAnswer,
    ...answers,
    returned: returnedValuesOf(run),
    messages: messages.counts,
    operations: {
      outcomes: operationLatencies(operations),
      messages: distributionOf(answered.map(({ messages }) => messages)),
      messageDelays: distributionOf(answered.map(({ messageDelays }) => messageDelays)),
    },
    elections: leadership.elections,
    leaderless: leadership.leaderless,
    unavailability: service.until(endedAtMicros),
    measures: measuring?.measures() ?? [],
    fingerprint: run.fingerprint(),
  };
};
