import { type Phrase, type ServerVariables, show } from '../../../kit/internal.ts';
import type { Server, Vote } from '../algorithm/state.ts';

const showCommand = (
  command: Vote['history'][number]['command'],
  state: 'held' | 'applied',
): Phrase => (command.operation === null ? command.id : show.command(command, state));

const MAX_COMMANDS = 3;

const showVote = ({ ballot, history, kind }: Vote): Phrase => {
  const earlier = history.length > MAX_COMMANDS ? [`${history.length - MAX_COMMANDS} earlier`] : [];
  const last = history.slice(-MAX_COMMANDS).map(({ command }) => showCommand(command, 'held'));
  return show.tuple(
    ballot,
    kind,
    history.length === 0 ? 'empty' : show.joined([...earlier, ...last]),
  );
};

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    promised: server.promised,
    vote: showVote(server.vote),
    learned: show.list(server.learned, ({ command }) => showCommand(command, 'applied')),
    instance: server.instance,
    proposed: show.list(server.proposed, (command) => showCommand(command, 'held')),
    votes: show.map(new Map(Object.entries(server.votes)), (vote, id) => [
      `${id}: `,
      showVote(vote),
    ]),
  }),
};
