import { formatList } from '../../../kit/presentation/words.ts';
import type { AnswerProof, Exercise, ExerciseField } from '../exercise.ts';
import { serverNames, upTo } from '../generator.ts';

/** An acceptor and the last proposal that it accepted. */
export interface Acceptor {
  readonly id: string;
  readonly accepted: { readonly number: number; readonly value: string } | null;
}

/** The ballot that every acceptor has promised. */
export const LAST_BALLOT = 4;

/** The new proposer's value. */
export const OWN_VALUE = 'Z';

/** The ten majorities of five acceptors. */
export const MAJORITIES = upTo(31)
  .map((bits) => serverNames(5).filter((_, index) => bits & (1 << index)))
  .filter(({ length }) => length === 3);

/** Returns the run of a new ballot that only one majority answers. */
export const ballotProof = (
  acceptors: readonly Acceptor[],
  quorum: readonly string[],
): AnswerProof => ({
  atMillis: 75,
  story: `on paxos
      with latency 10 ms, disks 0 ms
      ${acceptors.map(({ accepted, id }) => `with disk ${id} ${JSON.stringify({ accepted, promised: LAST_BALLOT })}`).join('\n')}
      10 ms isolate ${quorum.join(' ')}, c1 propose ${OWN_VALUE} to ${quorum[0]}`,
});

/** Returns the question about the value that such a ballot proposes. */
export const askProposal = (
  quorum: string,
  answer: string,
  options: readonly string[],
  proof: AnswerProof,
): ExerciseField => ({
  label: `Which value does it propose if the promises come from ${quorum}?`,
  options,
  answer,
  explanation: `It proposes ${answer}. A proposer adopts the value of the highest ballot in the promises, and uses its own only if they report none.`,
  proof,
});

const ASKED_COUNT = 4;

/** Asks that about several majorities. Their answers differ as far as they can, and those that report rival values come first. */
export const askProposals = ({ fields, tables }: Exercise): readonly ExerciseField[] => {
  const acceptors = (tables[0]?.rows.slice(1) ?? []).map(
    ([id = '', ballot, value = '']): Acceptor => ({
      id,
      accepted: Number(ballot) > 0 ? { number: Number(ballot), value } : null,
    }),
  );
  const ballots = MAJORITIES.map((quorum) => {
    const reported = acceptors.flatMap(
      ({ accepted, id }) => (quorum.includes(id) && accepted) || [],
    );
    const answer = reported.toSorted((a, b) => b.number - a.number)[0]?.value ?? OWN_VALUE;
    return { quorum, answer, rivalCount: reported.filter(({ value }) => value !== answer).length };
  });
  const hardest = ballots.toSorted((a, b) => b.rivalCount - a.rivalCount);
  const rankOf = (ballot: (typeof ballots)[number]): number =>
    hardest.filter(({ answer }) => answer === ballot.answer).indexOf(ballot);
  const asked = hardest.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, ASKED_COUNT);
  return ballots
    .filter((ballot) => asked.includes(ballot))
    .map(({ answer, quorum }) =>
      askProposal(
        formatList(quorum),
        answer,
        fields[0]?.options ?? [],
        ballotProof(acceptors, quorum),
      ),
    );
};
