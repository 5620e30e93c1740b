import { byNodeNumber, type Phrase, type ServerVariables, show } from '../../../kit/internal.ts';
import type { PaxosNode, Proposal } from '../algorithm/state.ts';

const showProposal = (proposal: Proposal | null): Phrase =>
  proposal && show.tuple(proposal.number, show.value(proposal.value));

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<PaxosNode> = {
  read: (server) => ({
    ...show.onlyOn('an acceptor', server.acceptors.includes(server.self.id), {
      promised: server.promised,
      accepted: showProposal(server.accepted),
    }),
    ...show.onlyOn('a proposer', server.proposers.includes(server.self.id), {
      tried: server.tried,
      ownValue: show.value(server.ownValue),
      ballot: server.number || null,
      promises: show.items(
        server.promises
          .toSorted((a, b) => byNodeNumber(a.from, b.from))
          .map(({ accepted, from }) =>
            accepted ? [`${from} with `, showProposal(accepted)] : from,
          ),
      ),
      rival: server.rivalBallot,
      failures: server.failures,
      ...show.onlyOn('a proposer that has resent', server.number > 0 && server.repeated > 0, {
        resends: `${server.self.parameters.repeats - server.repeated} left`,
      }),
    }),
    ...show.onlyOn('a learner or proposer', server.audience.includes(server.self.id), {
      chosen: show.value(server.chosen?.value, 'applied'),
      acceptedBy: show.list(server.tally, (tally) => [
        showProposal(tally),
        `: ${show.set(tally.by)}`,
      ]),
    }),
  }),
};
