import { judgeRun } from '../../check/run/judge-run.ts';
import { isVacuouslyTrue } from '../../check/run/property-verdict.ts';
import { operationText } from '../../sim/clients/operation.ts';
import { operationsAfter } from '../../sim/clients/operations-log.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Micros, seconds } from '../../sim/data/time.ts';
import type { NodeDescription } from '../../sim/protocol/descriptions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Expectation, Scenario } from '../../sim/scenario/scenario.ts';
import { parseStory } from '../../story/parse-story.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';

/** Long scenarios are tested only up to this time. */
export const LONGEST_TESTED: Micros = seconds(6);

/** Runs a scenario to its end or to the test limit. */
export const runOf = (protocol: Protocol, scenario: Scenario): Run => {
  const run = Run.start(protocol, scenario);
  run.advanceTo(Math.min(scenario.untilMicros, LONGEST_TESTED));
  return run;
};

/** Returns a library scenario. */
export const scenarioOf = (protocol: Protocol, id: string): Scenario => {
  const found = protocol.scenarios.find((each) => each.id === id);
  if (found === undefined) throw new Error(`The library has no ${protocol.id}/${id}.`);
  return found.scenario;
};

/** Plays a library scenario, optionally with changes. */
export const libraryRun = (protocol: Protocol, id: string, changes: Partial<Scenario> = {}): Run =>
  runOf(protocol, { ...scenarioOf(protocol, id), ...changes });

/** Plays a story written in a test, with the protocol's presets: `# (ends 1 s)`, then its lines. */
export const storyRun = (protocol: Protocol, text: string): Run => {
  const parsed = parseStory(text, vocabularyOf(protocol));
  if (parsed.kind === 'problems')
    throw new Error(
      parsed.problems.map(({ line, sentence }) => `Line ${line}: ${sentence}`).join(' '),
    );
  return runOf(protocol, parsed.story.scenario);
};

/** Returns the IDs of a run's servers. */
export const serversOf = (run: Run): readonly NodeId[] =>
  run.world.nodeIds.filter((id) => run.world.node(id).kind === 'server');

/** Counts the forced disk writes of all servers. */
export const forcedWritesIn = ({ records }: Run): number =>
  [...records].reduce(
    (sum, { effects, node }) =>
      sum + (node?.startsWith('n') ? effects.filter(({ kind }) => kind === 'persist').length : 0),
    0,
  );

/** Returns a server's current description. */
export const describedIn = (run: Run, node: NodeId): NodeDescription =>
  run.protocol.describeNode(run.world.node(node).state);

/** Returns whether a property holds (even vacuously) or was seen; null if unjudged. Throws for an unknown ID. */
export const verdictOf = (run: Run, id: string): boolean | null => {
  const [verdict] = judgeRun(run, { properties: [id] });
  if (verdict === undefined) throw new Error(`${run.protocol.title} has no property ${id}.`);
  return isVacuouslyTrue(verdict, run.operations.length) || verdict.holds;
};

/** Returns a run's actual verdicts for the properties that it has expectations of. */
export const shown = (
  run: Run,
  expected: readonly Expectation[],
): readonly { readonly verdict: string; readonly holds: boolean | null }[] =>
  expected.map(({ verdict }) => ({ verdict, holds: verdictOf(run, verdict) }));

const milliseconds = (micros: Micros): string => `${(micros / 1_000).toFixed(3).padStart(9)} ms`;

const interventionText = ({ kind, ...details }: Intervention): string =>
  [kind, ...Object.values(details).map((value) => JSON.stringify(value))].join(' ');

const described = (run: Run, node: NodeId): string => {
  const { belief, committedLength, logLength, value } = describedIn(run, node);
  const { status } = run.world.node(node);
  return `${node} ${status}, ${belief}; log ${committedLength} of ${logLength}; ${value || 'empty'}`;
};

/**
 * Formats a run up to its current moment: its interventions, their effects and its state. `standing`
 * describes a server, for protocols that need more detail than the page shows.
 */
export const traceOf = (run: Run, standing: typeof described = described): string => {
  const lines: string[] = [];
  for (const record of run.records.between(0, run.eventCount)) {
    const time = milliseconds(record.atMicros);
    if (record.kind === 'intervention') {
      lines.push(`${time}     > ${interventionText(record.entry.intervention)}`);
    }
    const told = run.protocol.narrate(record);
    if (told) lines.push(`${time}  ${run.matters(record) ? '*' : ' '} ${record.node} ${told.text}`);
  }
  const servers = serversOf(run).map((node) => standing(run, node));
  const operations = operationsAfter(run.operations, run.eventCount).map(
    ({ id, operation, outcome, invokedAtMicros, completedAtMicros, result }) =>
      `${id} ${operationText(operation)}: ${outcome}${result?.kind === 'value' ? ` (${result.value ?? 'nothing'})` : ''}${completedAtMicros === null ? '' : ` after ${(completedAtMicros - invokedAtMicros) / 1_000} ms`}`,
  );
  const found = [...run.broken, ...run.seen]
    .filter(({ atEvent }) => atEvent < run.eventCount)
    .map(
      ({ monitor, atMicros, violation }) =>
        `${milliseconds(atMicros)} ${monitor.kind === 'always' ? 'broken' : 'seen'}: ${monitor.id}: ${violation.sentence}`,
    );
  return [
    ...lines,
    '',
    `At ${run.nowMicros / 1_000} ms, after ${run.eventCount} events:`,
    ...servers,
    ...operations,
    ...found,
    '',
  ].join('\n');
};
