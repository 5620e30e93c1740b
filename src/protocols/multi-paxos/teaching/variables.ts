import { type Phrase, type ServerVariables, show } from '../../../kit/internal.ts';
import { TrimmedLog } from '../algorithm/checkpoint.ts';
import { type Server, slotOutOf } from '../algorithm/server.ts';
import { commandText, isReconfiguration, type Pvalue } from '../algorithm/slots.ts';

const showVote = ({ ballot, command, slot }: Pvalue): Phrase =>
  show.entry(slot, commandText(command), ballot);

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    ballot: server.ballot,
    accepted: show.map(server.accepted, showVote),
    // The code moves a decision from `decisions` to `log` when it executes it.
    decisions: show.concat(
      show.list(server.log instanceof TrimmedLog ? server.log.rest : server.log, showVote),
      show.map(server.decisions, showVote),
    ),
    slotOut: slotOutOf(server),
    ...show.hidden('The State row shows it.', 'role'),
    leader: server.leader,
    queue: show.list(server.waiting, (command) =>
      command === null || isReconfiguration(command)
        ? commandText(command)
        : show.command(command, 'held'),
    ),
    store: show.store(server.machine.store.values),
    sessions: show.sessions(server.machine.store.sessions),
    ...show.onlyOn('a candidate or leader', server.role !== 'following', {
      promises: show.servers(server.promises),
      reported: show.map(server.reported, showVote),
      proposals: show.map(server.proposals, ({ pvalue }, slot) =>
        show.entry(slot, commandText(pvalue.command)),
      ),
      acks: show.map(
        server.proposals,
        ({ acceptedBy }, slot) => `${slot}: ${show.set(acceptedBy)}`,
      ),
    }),
    ...show.onlyOn('a server that has backed off', server.backoffFactor !== 1, {
      backoff: server.backoffFactor,
    }),
    lease: server.lease && (server.lease.to ?? 'unknown holder'),
  }),
};
