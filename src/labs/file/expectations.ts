import { judgeRun } from '../../check/run/judge-run.ts';
import { isViolated } from '../../check/run/property-verdict.ts';
import { matchAnswer } from '../../scenario/stories/run-question.ts';
import { monitorSetupOf } from '../../sim/run/monitoring.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { printAnswer } from '../../story/stop-words.ts';
import type { LabRequirement } from '../lab.ts';

const hasExpectedValues: LabRequirement = ({ nowMicros, operations, protocol, scenario }) => {
  for (const { question, value } of scenario.expectedValues ?? []) {
    const { answer, index } = matchAnswer(protocol, scenario, question, [value]);
    if (index !== null) continue;
    const sentence = `The check expects “${printAnswer(question)}” to be ${value}, but it is ${answer || 'empty'}.`;
    if (question.kind !== 'outcome')
      return {
        sentence,
        nodes: 'node' in question && question.node ? [question.node] : [],
        atMicros: 'atMicros' in question ? question.atMicros : nowMicros,
      };
    const own = operations.filter(({ client }) => client === question.client);
    const { completedAtMicros, completedByEvent = null } = own[question.operation - 1] ?? {};
    return { sentence, atMicros: completedAtMicros ?? nowMicros, atEvent: completedByEvent };
  }
  return null;
};

const hasExpectedViolations: LabRequirement = (run) => {
  const properties = (run.scenario.expectations ?? []).flatMap(({ holds, verdict }) =>
    holds ? [] : verdict,
  );
  if (properties.length === 0) return null;
  const verdicts = judgeRun(run, { properties });
  const kept = properties.find(
    (id) => !verdicts.some((each) => each.id === id && isViolated(each)),
  );
  if (kept === undefined) return null;
  const sentence = `The check expects “not ${kept}”, but the run does not violate that property.`;
  return { sentence, atMicros: run.nowMicros };
};

/** Requires the values and violations that a story expects. `runCheck` judges the properties that must hold. */
export const meetsExpectations: LabRequirement = (run) =>
  hasExpectedValues(run) ?? hasExpectedViolations(run);

/**
 * Judges the deadlines once more at the end of the run. A monitor sees the time only in events, so it
 * would miss a cluster that has fallen silent.
 */
export const meetsDeadlines: LabRequirement = (run) => {
  const { eventCount, nowMicros, protocol, records, scenario } = run;
  const lastMicros = records.at(eventCount - 1)?.atMicros ?? 0;
  if (lastMicros === nowMicros) return null;
  const end: EventRecord = {
    kind: 'peersChanged',
    index: eventCount,
    atMicros: nowMicros,
    cause: -1,
    operation: null,
    node: null,
    before: null,
    after: null,
    effects: [],
    sent: [],
  };
  for (const monitor of protocol.monitors.filter(({ isAboutTime }) => isAboutTime)) {
    const watch = monitor.watch(monitorSetupOf(protocol, scenario));
    for (const record of records) watch(record);
    const missed = watch(end);
    if (missed !== null && missed.assumption === undefined)
      return {
        sentence: missed.sentence,
        nodes: missed.nodes,
        atMicros: nowMicros,
        concerns: 'progress',
      };
  }
  return null;
};
