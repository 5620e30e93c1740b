import { decisionKeyOf } from '../../narration/index.ts';
import type { StageViewModel } from '../stage-view.ts';
import type { ElectionCandidate, OpenElections } from '../votes/votes.ts';
import type { ChosenQuorum, FocusedServers } from './choose-quorums.ts';

/** Returns whether two servers are on the same side of any partition. */
const areTogether = ({ sideStatuses }: StageViewModel, one: string, other: string): boolean =>
  sideStatuses.some(({ part }) => part.servers.includes(one) && part.servers.includes(other));

/** Adds every candidate's quorum to the chosen ones, each in its candidate's colour. */
export const withCandidateQuorums = (
  chosen: readonly ChosenQuorum[],
  { candidates, supports }: OpenElections,
  view: StageViewModel,
  { named = [], selected }: FocusedServers,
): readonly ChosenQuorum[] => {
  if (candidates.length === 0) return chosen;
  const ownOf = ({ quorum }: ChosenQuorum): ElectionCandidate | undefined =>
    candidates.find((each) => each.quorum.node === quorum.node);
  /**
   * Returns whether a quorum only repeats a candidate's count, as when backups and learners count the same messages as
   * the candidate.
   */
  const isRecount = (each: ChosenQuorum, { quorum }: ElectionCandidate): boolean =>
    ownOf(each) === undefined &&
    decisionKeyOf(each.quorum) === decisionKeyOf(quorum) &&
    areTogether(view, each.quorum.node, quorum.node);
  const main = chosen.map((each): ChosenQuorum => {
    const { node, status } = each.quorum;
    if (status !== 'gathering') return each;
    // Keep a server's own count if it is selected, or if the caption is about it, as it may be about a learner. A
    // supporter that the caption names would only repeat its candidate's count.
    const isAttended =
      node === selected || (node === named[0] && supports.every(({ voter }) => voter !== node));
    const own =
      ownOf(each) ?? candidates.find((candidate) => !isAttended && isRecount(each, candidate));
    return own ? { ...each, quorum: own.quorum, colour: own.colour } : each;
  });
  const rivals = candidates.filter((candidate) =>
    main.every((each) => each.quorum.node !== candidate.quorum.node && !isRecount(each, candidate)),
  );
  // If several candidates are gathering votes on one side, omit the earlier quorum, since it would be unclear which of
  // their shapes it goes with.
  const isContested = ({ quorum: { node, status } }: ChosenQuorum): boolean =>
    status === 'gathering' && rivals.some(({ quorum }) => areTogether(view, node, quorum.node));
  const all = [
    ...main.map((each) => (isContested(each) ? { ...each, earlier: undefined } : each)),
    ...rivals.map(({ colour, quorum }) => ({ quorum, colour, earlier: undefined, isRival: true })),
  ];
  // Sort two candidates' counts, so that they keep their order on the heading line whichever of them is ahead.
  const rankOf = ({ colour }: ChosenQuorum): number =>
    candidates.findIndex((candidate) => candidate.colour === colour);
  return all.length === 2 && all.every((each) => each.colour && !each.earlier)
    ? all.sort((one, other) => rankOf(one) - rankOf(other))
    : all;
};
