import { groupBy } from '../../check/replicas/difference.ts';
import type { StopSubject } from '../../scenario/stories/subject.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import { scriptEntryOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { listNarrationClauses, type NarrationClause } from '../episodes/account-clauses.ts';
import { formatClauses, groupClausesIntoStops } from '../episodes/fold-clauses.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { mergeStopSubjects } from '../model/subjects.ts';
import { hasWorkload, outcomeLogOf } from '../outcomes/run-outcomes.ts';

/**
 * The budget of computed sentences for a run. Each caption that the run already has uses up `CLAUSES_PER_CAPTION` of
 * them.
 */
const MAX_CLAUSES = 24;
const CLAUSES_PER_CAPTION = 5;
/** This many actions and results after the last existing caption are always narrated, even if the budget is used up. */
const MIN_CLAUSES = 4;
const MAX_CLAUSES_PER_INSTANT = 3;

/** The failure in which a run without a rule ends. */
interface RunFailure {
  readonly atMicros: Micros;
  /** The servers and clients that the verdict names. */
  readonly nodes: readonly NodeId[];
}

/** Returns the last result of each node that a verdict names: an election, a decision or a reply. */
const listCited = (
  clauses: readonly NarrationClause[],
  { nodes }: RunFailure,
): readonly NarrationClause[] =>
  nodes.flatMap(
    (node) => clauses.findLast(({ content, isResult }) => isResult && content.node === node) ?? [],
  );

/**
 * Ranks a clause: 1 for an action or a result, and 0 for the steps between them. Actions and results rank alike,
 * because they explain each other.
 */
const rankOf = ({ content, isResult }: NarrationClause): number =>
  Number(isResult || 'action' in content);

/**
 * Whether a clause is for an action that only waits for a matching message, and a later clause describes that action
 * when it finds one.
 */
const isToldAgain = (
  { interventions }: Run,
  { event }: NarrationClause,
  told: readonly NarrationClause[],
): boolean => {
  const waiting = interventions.find(({ index }) => index === event)?.entry;
  return (
    waiting !== undefined &&
    'message' in waiting.intervention &&
    interventions.some(
      (later) =>
        later.index > event &&
        !isSameValue(later.entry, waiting) &&
        isSameValue(scriptEntryOf(later), waiting) &&
        told.some((each) => each.event === later.index),
    )
  );
};

/**
 * Returns computed captions for the steps of a finished run that lead to a failure. They fit between the captions and
 * violations that the run already has, whose times are passed in.
 */
export const captionStepsToFailure = async (
  run: Run,
  failure: RunFailure,
  captionsMicros: readonly Micros[],
  violationsMicros: readonly Micros[],
): Promise<readonly { atMicros: Micros; text: string; subject: StopSubject }[]> => {
  const { phases } = await loadNarrator(run.protocol);
  const records = [...run.records.between(0, run.events.countUntil(failure.atMicros))];
  const all = listNarrationClauses(outcomeLogOf(run), phases, records, {
    event: records.length - 1,
    nodes: failure.nodes,
  }).filter(({ atMicros, isOmission }) => atMicros <= failure.atMicros && !isOmission);
  const unmatched = run.interventions.filter(({ selected }) => selected?.isDone === false);
  const isUntold = ({ atMicros, content, event, isResult }: NarrationClause): boolean =>
    (atMicros === 0 || !captionsMicros.includes(atMicros)) &&
    // Skip a reply that causes a violation, since the verdict quotes it. Also skip an action that has not matched
    // anything, which is narrated when it does.
    !(isResult && 'type' in content && violationsMicros.includes(atMicros)) &&
    unmatched.every(({ index }) => index !== event);
  const room = Math.max(0, MAX_CLAUSES - CLAUSES_PER_CAPTION * captionsMicros.length);
  // With a workload, narrate only the actions, because most of its commits have nothing to do with the rule.
  const ranked = all
    .filter(({ content }) => !hasWorkload(run) || 'action' in content)
    .filter(isUntold)
    .reverse()
    .sort((one, other) => rankOf(other) - rankOf(one));
  // Minor steps are narrated only if all of them fit. Narrating only some would leave gaps that a reader cannot see.
  const chosen = ranked.length <= room ? ranked : ranked.filter(rankOf).slice(0, room);
  const last = ranked
    .filter((each) => rankOf(each) > 0 && each.atMicros > Math.max(...captionsMicros))
    .slice(0, MIN_CLAUSES);
  const wanted = new Set([...listCited(all, failure).filter(isUntold), ...last, ...chosen]);
  const told = groupBy([...wanted], ({ atMicros }) => `${atMicros}`).flatMap((instant) =>
    groupBy(instant, ({ content }) => content.text)
      .slice(0, MAX_CLAUSES_PER_INSTANT)
      .flat(),
  );
  const clauses = all.filter((each) => told.includes(each) && !isToldAgain(run, each, told));
  const breaksMicros = [...captionsMicros, ...violationsMicros]
    .flatMap((micros) => [micros, micros + 1])
    .flatMap((micros) => clauses.findLast(({ atMicros }) => atMicros < micros)?.atMicros ?? []);
  return groupClausesIntoStops(clauses, breaksMicros).map((group) => ({
    atMicros: group.at(-1)?.atMicros ?? 0,
    text: formatClauses(group),
    subject: {
      ...mergeStopSubjects(...group.map(({ subject }) => subject).reverse()),
      messages: group.at(-1)?.subject.messages ?? [],
    },
  }));
};
