import {
  awaitQuorum,
  colouredByValue,
  defineWhyNot,
  describeObstacles,
  explainWait,
  formatList,
  messageDescriber,
  type NodeDescription,
  type NodeState,
  narrator,
  nodeDescription,
  type Protocol,
  type QuorumMeter,
} from '../../../kit/internal.ts';
import { fastQuorums } from '../../families/agreement/fast-quorums.ts';
import { describeQuorumSide } from '../../families/agreement/reporting.ts';
import { votersFor } from '../../families/agreement/votes.ts';
import { isCoordinating } from '../algorithm/handlers.ts';
import { fastPaxosNode } from '../algorithm/node.ts';
import { acceptorsOf, kindOf, ownerOf, quorumOf } from '../algorithm/rounds.ts';
import type { Message, Server, Vote } from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';

const formatVote = (vote: Vote | null): string =>
  vote === null ? 'none' : `${vote.value}, round ${vote.round}`;

const isPreparing = (server: Server): boolean => isCoordinating(server) && server.picked === null;

/** Returns the coordinator's promises, or else the votes for the leading value of the latest round. */
const metersOf = (server: Server): readonly QuorumMeter[] => {
  if (server.learned !== null) return [];
  const of = acceptorsOf(server);
  const quorum = { needed: quorumOf(server, server.highestSeen), total: of.length, of };
  if (isPreparing(server))
    return [{ label: 'promises', have: [...server.promises.keys()], ...quorum }];
  const votes = server.tally.get(server.highestSeen) ?? {};
  const [value] = Object.values(votes).sort(
    (a, b) => votersFor(votes, b).length - votersFor(votes, a).length,
  );
  return value === undefined
    ? []
    : [{ label: value, noun: 'votes', have: votersFor(votes, value), ...quorum }];
};

/** Describes a server by its last vote and what it has learned. */
export const describeNode = (state: NodeState): NodeDescription => {
  const server = fastPaxosNode.of(state);
  const { highestSeen, learned, promised, vote, self } = server;
  const leads = highestSeen <= 2 ? ownerOf(server, 1) === self.id : isCoordinating(server);
  const shown = learned ?? vote;
  const status = shown === null ? '' : `${learned === null ? 'voted' : 'learned'} ${shown.value}`;
  return nodeDescription({
    role: leads ? 'Coordinator' : 'Acceptor',
    leads,
    epoch: Math.max(promised, 1),
    belief: shown === null ? 'has not voted' : `${status} in round ${shown.round}`,
    value: status,
    replica: learned?.value ?? null,
    log:
      shown === null
        ? []
        : [
            {
              index: 1,
              epoch: shown.round,
              label: shown.value,
              value: shown.value,
              committed: learned !== null,
            },
          ],
    quorums: metersOf(server),
    fields: {
      promised,
      vote: formatVote(vote),
      'received ANY': server.recoveryQuorum === null ? 'no' : 'yes',
      picked: server.picked,
      learned: formatVote(learned),
    },
  });
};

export const describeMessage = colouredByValue<Message>(
  messageDescriber<Message>(
    {
      prepare: ({ round }) => ['vote', `PREPARE ${round}`],
      promise: ({ round, vote }) => [
        'acknowledgement',
        `PROMISE ${round}${vote ? ` (${vote.round}, ${vote.value})` : ''}`,
      ],
      any: () => ['data', 'ANY'],
      accept: ({ round, value }) => ['data', `ACCEPT (${round}, ${value})`],
      accepted: ({ round, value }) => ['acknowledgement', `VOTE ${value}, round ${round}`],
      nack: ({ round }) => ['refusal', `NACK, promised ${round}`],
    },
    ({ round }) => round,
  ),
  (message) => ('value' in message ? message.value : undefined),
);

/** Reports whether one side of a partition knows the value or has a classic quorum. */
export const describePart: Protocol['describePart'] = (size, total, live = []) => {
  const servers = live.flatMap((state) => fastPaxosNode.read(state) ?? []);
  if (servers.some(({ learned }) => learned !== null))
    return { text: 'knows the chosen value', brief: 'decided', able: true };
  return describeQuorumSide(
    size >= fastQuorums(total, servers[0]?.self.parameters.quorums).classic,
    'choose a value',
  );
};

export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: ({ after }) => ({
    text: `restarts with ${fastPaxosNode.read(after)?.vote ? 'its last vote' : 'no vote'} on disk`,
  }),
});

/** Explains which promises or votes are missing. */
export const whyNot = defineWhyNot(fastPaxosNode.read, (server, around) => {
  const { highestSeen: round, tally } = server;
  return metersOf(server).map(({ label, have, needed }) => {
    const dissenters = Object.keys(tally.get(round) ?? {}).filter((id) => !have.includes(id));
    return {
      ...explainWait(
        `Why has ${around.id} not learned a value?`,
        `${kindOf(server, round)} round ${round} needs ${needed} ${label}, and ${around.id} has ${have.length}`,
        dissenters.length > 0 ? `${formatList(dissenters)} voted differently` : '',
        describeObstacles(
          around.others.filter((id) => !have.includes(id) && !dissenters.includes(id)),
          around,
        ),
      ),
      ...awaitQuorum(isPreparing(server) ? label : `votes for ${label}`, { have, needed }, around),
    };
  });
});
