import { judgeRun } from '../../check/run/judge-run.ts';
import { judgeSchedule, judgeSerializable } from '../../check/schedules/judge-schedule.ts';
import {
  formatItems,
  formatStep,
  isAccess,
  type Schedule,
  type ScheduleStep,
  transactionsOf,
} from '../../check/schedules/schedule.ts';
import { formatCount, formatList } from '../../kit/presentation/words.ts';
import {
  concurrencyControl,
  METHOD_NAMES,
  type Method,
} from '../../protocols/concurrency-control/index.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { type Micros, milliseconds } from '../../sim/data/time.ts';
import { effectsByKind } from '../../sim/machine/effects-by-kind.ts';
import { Run } from '../../sim/run/run.ts';
import type { Caption, Scenario } from '../../sim/scenario/scenario.ts';
import { limits } from '../schema/schema.ts';
import { operationAt, replyOf } from './play-schedule.ts';
import { clientNumbers, scheduleScenario, withTimestampsByNumber } from './schedule-scenario.ts';

/** A step, and its operation unless its client never got to submit it. */
interface PlayedStep {
  readonly step: ScheduleStep;
  readonly record: OperationRecord | undefined;
}

/** How a schedule is played. */
export interface PlayOptions {
  readonly title?: string;
  /** Begins all transactions before the first step, so that TS(Ti) = i. */
  readonly hasTimestampsByNumber?: boolean;
}

/** Long enough for a data server’s last report to reach the manager. */
const SETTLING_MICROS = milliseconds(25);
const PIECE = new RegExp(String.raw`\S.{0,${limits.sentence - 1}}(?= |$)`, 'g');

/** A long text takes several captions, which form one stop because they share a time. */
const captionsAt = (atMicros: Micros, sentences: readonly string[]): readonly Caption[] =>
  (sentences.join(' ').match(PIECE) ?? []).map((text) => ({ atMicros, text }));

const describeResult = (step: ScheduleStep, record: OperationRecord): string => {
  const name = `T${step.transaction}`;
  if (step.kind === 'abort') return `${name} aborts.`;
  if (record.outcome !== 'ok') return `${name}’s ${step.kind} fails, because ${name} was aborted.`;
  if (!isAccess(step)) return `${name} ${step.kind}s.`;
  if ('value' in record.operation) return `${name} writes ${step.key} = ${record.operation.value}.`;
  return `${name} reads ${formatItems(step)}${step.key === step.lastKey ? ' =' : ' and finds'} ${replyOf(record)}.`;
};

/** Lists, in the order of the run, each step's result and each wait or abort that the method imposes. */
const listFacts = (run: Run, played: readonly PlayedStep[]) =>
  [...run.records].flatMap((event) => {
    const { atMicros, effects, index, node } = event;
    const done = played.find(({ record }) => record?.completedByEvent === index);
    if (done?.record) return { atMicros, text: describeResult(done.step, done.record) };
    const isRequested = played.some(
      ({ record, step }) => step.kind === 'abort' && record?.id === event.operation,
    );
    const isImposed = effectsByKind(effects).notes.some(
      ({ id }) => id === 'wait' || (id === 'abort' && !isRequested),
    );
    const text = isImposed && run.protocol.narrate(event)?.text;
    return text ? { atMicros, text: `${node} ${text}.` } : [];
  });

const describeEnding = (
  schedule: Schedule,
  run: Run,
  played: readonly PlayedStep[],
  method: Method,
): readonly string[] => {
  const { kind, sentence } = judgeSerializable(played.map(({ step }) => step));
  // The commits that playing adds are not part of the question.
  const { recoverable } = judgeSchedule(schedule);
  const verdict = `The schedule is ${kind === 'holds' ? '' : 'not '}conflict serializable. ${sentence}`;
  if (method === 'none')
    return [
      verdict,
      ...(recoverable.kind === 'holds' ? [] : [`It is not recoverable. ${recoverable.sentence}`]),
    ];
  const clauseFor = (reply: string, one: string, several: string): readonly string[] => {
    const steps = played.flatMap(({ record, step }) =>
      (record ? replyOf({ ...record, result: null }) : 'blocked') === reply ? step : [],
    );
    const names = transactionsOf(steps).map((number) => `T${number}`);
    return names.length === 0 ? [] : [`${formatList(names)} ${names.length === 1 ? one : several}`];
  };
  const id = 'concurrency-control/serializability';
  const status = judgeRun(run, { properties: [id] }).find((each) => each.id === id)?.status;
  const results: Partial<Record<NonNullable<typeof status>, string>> = {
    holds: 'the committed transactions are serializable',
    violated: 'the committed transactions are not serializable',
    undecided: 'the serialization graph has a cycle with an open transaction',
  };
  const clauses = [
    ...clauseFor('fail', 'was aborted', 'were aborted'),
    ...clauseFor('blocked', 'is still waiting', 'are still waiting'),
    (status && results[status]) ?? 'no transaction has committed',
  ];
  return [verdict, `In this run, ${formatList(clauses)}.`];
};

const play = (schedule: Schedule, scenario: Scenario) => {
  const run = Run.start(concurrencyControl, scenario);
  run.advanceTo(scenario.untilMicros);
  const played = schedule.map((step, index) => ({
    step,
    record: operationAt(run, schedule, index),
  }));
  return { run, played, facts: listFacts(run, played) };
};

/** Submits each step soon after the last consequence of the one before, so that Next does not play idle time. */
const withoutIdleTime = (schedule: Schedule, scenario: Scenario): Scenario => {
  const { facts } = play(schedule, scenario);
  let savedMicros = 0;
  const script = scenario.script.map((entry, index) => {
    const busyMicros = Math.max(
      scenario.script[index - 1]?.atMicros ?? 0,
      facts.findLast(({ atMicros }) => atMicros < entry.atMicros)?.atMicros ?? 0,
    );
    savedMicros += Math.max(0, entry.atMicros - busyMicros - SETTLING_MICROS);
    return { ...entry, atMicros: entry.atMicros - savedMicros };
  });
  return { ...scenario, script, untilMicros: scenario.untilMicros - savedMicros };
};

/** Returns a schedule as a story: an opening, one stop for each step with all that it sets off, and the verdict. */
export const scheduleStory = (
  typed: Schedule,
  method: Method,
  { hasTimestampsByNumber = false, title }: PlayOptions = {},
): Scenario => {
  const numbers = clientNumbers(typed);
  const renamed = typed.map((step) => ({
    ...step,
    transaction: numbers.get(step.transaction) ?? 0,
  }));
  const schedule = hasTimestampsByNumber ? withTimestampsByNumber(renamed) : renamed;
  const first = hasTimestampsByNumber ? numbers.size : 0;
  const scenario = withoutIdleTime(schedule, scheduleScenario(schedule, method, title));
  const { facts, played, run } = play(schedule, scenario);
  const count = schedule.length - first;
  const endMicros =
    SETTLING_MICROS + Math.max(...[...scenario.script, ...facts].map(({ atMicros }) => atMicros));
  const stopBefore = (index: number): Micros =>
    (scenario.script[index]?.atMicros ?? endMicros) - milliseconds(1);
  const stops = played.slice(first).flatMap(({ record, step }, index) => {
    const [from, to] = [stopBefore(first + index), stopBefore(first + index + 1)];
    const texts = facts.flatMap(({ atMicros, text }) =>
      atMicros > from && atMicros <= to ? text : [],
    );
    const isQueued = record === undefined || record.invokedAtMicros > to || texts.length === 0;
    return captionsAt(to, [
      `Step ${index + 1}, ${formatStep(step)}:`,
      ...(isQueued ? [`T${step.transaction} is still waiting, so this step is delayed too.`] : []),
      ...texts,
    ]);
  });
  const opening = [
    `The clients submit the schedule’s ${formatCount(count, 'step')} in order. Method: ${METHOD_NAMES[method]}.`,
    ...(hasTimestampsByNumber
      ? ['The transactions have begun in the order of their numbers, so TS(Ti) = i.']
      : []),
  ];
  return {
    ...scenario,
    captions: [
      ...captionsAt(stopBefore(first), opening),
      ...stops,
      ...captionsAt(endMicros, describeEnding(schedule, run, played, method)),
    ],
  };
};
