import { formatList } from '../../../kit/presentation/words.ts';
import { type Generator, type Random, serverNames, yesOrNo } from '../generator.ts';
import { runProof, sentMessages } from '../proof.ts';
import {
  type Acceptor,
  askProposal,
  ballotProof,
  LAST_BALLOT,
  MAJORITIES,
  OWN_VALUE,
} from './paxos-ballot.ts';

/** Draws a state that Paxos can reach: each ballot completes phase 1 and reaches few acceptors in phase 2. */
const drawAcceptors = (random: Random): readonly Acceptor[] => {
  let acceptors: readonly Acceptor[] = serverNames(5).map((id) => ({ id, accepted: null }));
  for (const [index, preferred] of random.shuffle([...'ABCD']).entries()) {
    const reported = random
      .shuffle(acceptors)
      .slice(0, 3)
      .flatMap(({ accepted }) => accepted ?? []);
    const value = reported.sort((a, b) => b.number - a.number)[0]?.value ?? preferred;
    const reached = random.shuffle(acceptors).slice(0, random.integer(0, 2));
    acceptors = acceptors.map((each) =>
      reached.includes(each) ? { ...each, accepted: { number: index + 1, value } } : each,
    );
  }
  return acceptors;
};

const runBallot = async (acceptors: readonly Acceptor[], quorum: readonly string[]) => {
  const proof = ballotProof(acceptors, quorum);
  const [accept] = sentMessages<{ value: string }>(await runProof(proof), 'accept');
  return { proof, quorum: formatList(quorum), value: accept?.message.value };
};

/** Asks which values a new ballot can choose, by running it with each of the ten majorities. */
export const paxosValue: Generator = async (random) => {
  const acceptors = drawAcceptors(random);
  const values = [...new Set(acceptors.flatMap(({ accepted }) => accepted?.value ?? []))].sort();
  if (values.length < 2) return null;
  const ballots = await Promise.all(MAJORITIES.map((quorum) => runBallot(acceptors, quorum)));
  const asked = random.pick(ballots);
  const options = [...values, OWN_VALUE];
  return {
    prompt: `Five Paxos acceptors have all promised ballot ${LAST_BALLOT}, and no messages are in flight. A proposer whose own value is ${OWN_VALUE} starts a higher ballot.`,
    tables: [
      {
        caption: 'The last proposal that each acceptor accepted',
        rows: [
          ['Acceptor', 'Ballot', 'Value'],
          ...acceptors.map(({ accepted, id }) => [
            id,
            `${accepted?.number ?? 'none'}`,
            accepted?.value ?? 'none',
          ]),
        ],
      },
    ],
    fields: [
      askProposal(asked.quorum, asked.value ?? '', options, asked.proof),
      ...options.map((value) => {
        const witness = ballots.find((ballot) => ballot.value === value);
        const obstacle =
          value === OWN_VALUE
            ? 'reports an accepted value'
            : `either omits ${value} or reports another value with a higher ballot`;
        return {
          label: `Is there a majority with which this ballot chooses ${value}?`,
          ...yesOrNo(witness !== undefined),
          explanation: witness
            ? `With promises from ${witness.quorum}, the proposer proposes ${value}, and the same three accept it.`
            : `Each of the ten majorities ${obstacle}. For example, ${asked.quorum} choose ${asked.value}.`,
          proof: (witness ?? asked).proof,
        };
      }),
    ],
  };
};
