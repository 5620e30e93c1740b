import { formatCount } from '../../kit/presentation/words.ts';
import { formatNames } from '../../session/text/replica-summary.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { LogEnd } from '../../sim/protocol/election.ts';
import { cssColour } from '../../ui/epoch.ts';
import { briefQuorumCountText, countedServersOf } from '../quorums/quorum-text.ts';
import type { OpenElections, OutdatedLogRefusal } from './votes.ts';

/** A server's part in an election, which the stage writes in place of its role. */
export interface VoteLabel {
  readonly kind: 'count' | 'support' | 'refusal';
  /** The alternative texts, best first. Each has one or two lines. */
  readonly wordings: readonly (readonly string[])[];
  readonly colour: string | undefined;
  readonly tip: string;
}

/** A server's last log entry, which a voter compared before refusing a candidate. */
export interface ComparedLogEntry {
  readonly index: number;
  /** The part of the entry that decided the comparison: `last: term 2`. */
  readonly text: string;
  readonly isOlder: boolean;
  readonly tip: string;
}

const explainLogRefusal = ({ because, candidate, voter }: OutdatedLogRefusal): string =>
  `${voter} refused ${candidate} because ${because}.`;

/**
 * Returns a server's label in an election: its count of votes if it is a candidate, or else whom it supports, or else
 * whom it has refused for an older log.
 */
export const voteLabelOf = (
  { candidates, refusals, supports }: OpenElections,
  id: NodeId,
): VoteLabel | null => {
  const own = candidates.find(({ quorum }) => quorum.node === id);
  if (own) {
    const { colour, noun, quorum, role } = own;
    const members = countedServersOf(quorum);
    const count = formatCount(members.length, noun);
    const from = members.length > 0 ? `, from ${formatNames(members)}` : '';
    return {
      kind: 'count',
      wordings: [[`${role}: ${count}`], [role, count], [count]],
      colour,
      tip: `${id} has counted ${count}${from}: ${briefQuorumCountText({ ...quorum, lines: [] })}.`,
    };
  }
  const support = supports.find(({ voter }) => voter === id);
  if (support) {
    const { candidate, colour, names, text } = support;
    const tip = `${id} supports ${candidate} and does not know the result yet.`;
    return { kind: 'support', wordings: [[text], [`For ${names}`]], colour, tip };
  }
  const refusal = refusals.findLast(({ voter }) => voter === id);
  if (refusal === undefined) return null;
  return {
    kind: 'refusal',
    wordings: [[`Refused ${refusal.candidate}`], [`Not ${refusal.candidate}`]],
    colour: cssColour('bad'),
    tip: explainLogRefusal(refusal),
  };
};

/**
 * Returns a server's last log entry, if it was compared in a refusal. The text gives the entry's epoch, or its index if
 * the two epochs are equal.
 */
export const comparedEntryOf = (
  { refusals }: OpenElections,
  id: NodeId,
  epochWord: string,
): ComparedLogEntry | null => {
  const refusal =
    refusals.findLast(({ candidate }) => candidate === id) ??
    refusals.findLast(({ voter }) => voter === id);
  if (refusal === undefined) return null;
  const { candidate, candidateEnd, voterEnd } = refusal;
  const format = ({ epoch, index }: LogEnd): string => {
    if (index === 0) return 'empty log';
    return `last: ${candidateEnd.epoch === voterEnd.epoch ? `index ${index}` : `${epochWord} ${epoch}`}`;
  };
  const isOlder = candidate === id;
  const end = isOlder ? candidateEnd : voterEnd;
  return { index: end.index, text: format(end), isOlder, tip: explainLogRefusal(refusal) };
};

/** Describes the voters for screen readers. The candidates' counts are described with their quorums. */
export const describeVotes = ({ refusals, supports }: OpenElections): readonly string[] => {
  const list = <Item>(
    items: readonly (Item & { readonly voter: NodeId })[],
    wordsOf: (item: Item) => string,
  ): readonly string[] =>
    [...new Set(items.map(wordsOf))].map((words) => {
      const voters = items.flatMap((item) => (wordsOf(item) === words ? item.voter : []));
      return `${words}: ${formatNames(voters)}.`;
    });
  return [
    ...list(supports, ({ text }) => text),
    ...list(refusals, ({ candidate }) => `Refused ${candidate} for its older log`),
  ];
};
