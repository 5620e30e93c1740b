import { groupBy } from '../../check/replicas/difference.ts';
import type { Subject } from '../../scenario/stories/subject.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import { scriptEntryOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { type Clause, listClauses } from '../episodes/account-clauses.ts';
import { foldClauses, formatClauses } from '../episodes/fold-clauses.ts';
import { loadGuide } from '../episodes/load-guide.ts';
import { joinSubjects } from '../model/subjects.ts';
import { hasWorkload, outcomeLogOf } from '../outcomes/run-outcomes.ts';

/** An account has about this many sentences, of which each caption replaces several. */
const MAX_CLAUSES = 24;
const CLAUSES_PER_CAPTION = 5;
/** However many captions there are, this many actions and results after the last are told. */
const MIN_CLAUSES = 4;
const MAX_CLAUSES_PER_INSTANT = 3;

/** What a run without a rule ends in. */
interface Breach {
  readonly atMicros: Micros;
  /** The servers and clients that the verdict names. */
  readonly nodes: readonly NodeId[];
}

/** Returns the last result of each node that a verdict names: an election, a decision or a reply. */
const listCited = (clauses: readonly Clause[], { nodes }: Breach): readonly Clause[] =>
  nodes.flatMap(
    (node) => clauses.findLast(({ content, isResult }) => isResult && content.node === node) ?? [],
  );

/** Actions and results explain each other, so they rank alike, above the steps between them. */
const rankOf = ({ content, isResult }: Clause): number => Number(isResult || 'action' in content);

/** Whether an action only waits for a message, and another clause tells it when it finds one. */
const isToldAgain = (
  { interventions }: Run,
  { event }: Clause,
  told: readonly Clause[],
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

/** Tells the steps of a finished run that lead to a breach, between the captions and violations that it already has. */
export const tellSteps = async (
  run: Run,
  breach: Breach,
  captionsMicros: readonly Micros[],
  violationsMicros: readonly Micros[],
): Promise<readonly { atMicros: Micros; text: string; subject: Subject }[]> => {
  const { phases } = await loadGuide(run.protocol);
  const records = [...run.records.between(0, run.events.countUntil(breach.atMicros))];
  const all = listClauses(outcomeLogOf(run), phases, records, {
    event: records.length - 1,
    nodes: breach.nodes,
  }).filter(({ atMicros, isOmission }) => atMicros <= breach.atMicros && !isOmission);
  const unmatched = run.interventions.filter(({ selected }) => selected?.isDone === false);
  const isUntold = ({ atMicros, content, event, isResult }: Clause): boolean =>
    (atMicros === 0 || !captionsMicros.includes(atMicros)) &&
    // A verdict quotes the reply that violates it, and an action that waits for a message is told when it finds one.
    !(isResult && 'type' in content && violationsMicros.includes(atMicros)) &&
    unmatched.every(({ index }) => index !== event);
  const room = Math.max(0, MAX_CLAUSES - CLAUSES_PER_CAPTION * captionsMicros.length);
  // A workload commits much that has nothing to do with the rule.
  const ranked = all
    .filter(({ content }) => !hasWorkload(run) || 'action' in content)
    .filter(isUntold)
    .reverse()
    .sort((one, other) => rankOf(other) - rankOf(one));
  // Half of a rank would leave gaps that a reader cannot see, so minor steps are told only if all fit.
  const chosen = ranked.length <= room ? ranked : ranked.filter(rankOf).slice(0, room);
  const last = ranked
    .filter((each) => rankOf(each) > 0 && each.atMicros > Math.max(...captionsMicros))
    .slice(0, MIN_CLAUSES);
  const wanted = new Set([...listCited(all, breach).filter(isUntold), ...last, ...chosen]);
  const told = groupBy([...wanted], ({ atMicros }) => `${atMicros}`).flatMap((instant) =>
    groupBy(instant, ({ content }) => content.text)
      .slice(0, MAX_CLAUSES_PER_INSTANT)
      .flat(),
  );
  const clauses = all.filter((each) => told.includes(each) && !isToldAgain(run, each, told));
  const breaksMicros = [...captionsMicros, ...violationsMicros]
    .flatMap((micros) => [micros, micros + 1])
    .flatMap((micros) => clauses.findLast(({ atMicros }) => atMicros < micros)?.atMicros ?? []);
  return foldClauses(clauses, breaksMicros).map((group) => ({
    atMicros: group.at(-1)?.atMicros ?? 0,
    text: formatClauses(group),
    subject: {
      ...joinSubjects(...group.map(({ subject }) => subject).reverse()),
      messages: group.at(-1)?.subject.messages ?? [],
    },
  }));
};
