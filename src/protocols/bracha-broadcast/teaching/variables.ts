import { type Phrase, type ServerVariables, show } from '../../../kit/internal.ts';
import type { Votes } from '../../families/agreement/votes.ts';
import type { BrachaInstance } from '../algorithm/bracha.ts';
import { type Server, senderOfPage } from '../algorithm/state.ts';

const showVotes = (votes: Votes): Phrase => {
  const voters = Object.keys(votes);
  const tallies = [...new Set(Object.values(votes))]
    .sort()
    .map((value) => [
      show.value(value, 'held'),
      ` from ${show.set(voters.filter((id) => votes[id] === value))}`,
    ]);
  return voters.length === 0 ? null : show.joined(tallies, ' and ');
};

const perBroadcast = ({ instances }: Server, format: (instance: BrachaInstance) => Phrase) =>
  show.derived(instances, (pages) =>
    show.concat(
      ...[...pages].map(([page, numbered]) =>
        show.map(numbered, (instance, sequence) => [
          `(${senderOfPage(page)}, ${sequence}): `,
          format(instance),
        ]),
      ),
    ),
  );

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    echoes: perBroadcast(server, ({ echoes }) => showVotes(echoes)),
    readies: perBroadcast(server, ({ readies }) => showVotes(readies)),
    delivered: perBroadcast(server, ({ delivered }) => show.value(delivered, 'applied')),
  }),
};
