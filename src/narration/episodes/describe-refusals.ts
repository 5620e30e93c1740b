import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { ClusterView, Phases } from '../../sim/protocol/phases.ts';
import { clusterViewOfLookahead, type Lookahead } from '../lookahead/lookahead.ts';
import { isIrrelevantVoteRefusal } from '../phases/election-steps.ts';
import { createNoteClassifier, type PhaseOccurrence } from '../phases/occurrences.ts';
import { describePhaseOccurrence } from './describe-occurrence.ts';

/**
 * Returns the view of the cluster for a phase's caption in By hand mode. Held messages do not make a server unreachable
 * there, because the user can deliver them.
 */
const viewByHand = (lookahead: Lookahead): ClusterView<never> => {
  const { world } = lookahead;
  const cluster = clusterViewOfLookahead(lookahead, []);
  const reachableFrom = (from: NodeId): readonly NodeId[] =>
    cluster.running
      .map(({ id }) => id)
      .filter((id) => !world.isCut(from, id) && !world.isCut(id, from));
  return { ...cluster, reachableFrom };
};

/**
 * Returns Play's sentence about the refusals that keep the latest election undecided, such as a split vote.
 * It is undefined if there are none from `fromEvent` on, or if a server has since won or started another election.
 */
export const describeVoteRefusals = (
  phases: Phases<never>,
  lookahead: Lookahead,
  fromEvent: number,
): string | undefined => {
  const classify = createNoteClassifier(phases);
  const { log, notes, world } = lookahead;
  const steps = notes.map((note) => ({ note, ...classify(note) }));
  const since = steps.findLastIndex(
    ({ note, phase }) => phase?.election === 'start' || note.effect.outcome === 'elected',
  );
  const refusals = steps
    .slice(since + 1)
    .filter(
      ({ note, phase }) =>
        note.record.index >= fromEvent &&
        phase?.election === 'refusal' &&
        !isIrrelevantVoteRefusal(note, phase, log, world.nodeIds.filter(isServerId).length),
    );
  const { id, note: last, phase, subject = null } = refusals.at(-1) ?? {};
  if (!id || !last || !phase) return undefined;
  const [first = last, ...others] = refusals.flatMap((each) =>
    each.id === id && each.subject === subject ? each.note : [],
  );
  const occurrence: PhaseOccurrence = { id, phase, subject, notes: [first, ...others], last };
  return describePhaseOccurrence(occurrence, phases, viewByHand(lookahead), lookahead)?.text;
};
