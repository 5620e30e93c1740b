import {
  type EmittedNote,
  formatList,
  inNodeOrder,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import type { Route } from '../algorithm/ranges.ts';
import { formatProposal, type Proposal, type Server } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';

interface InGroup {
  readonly group: string;
  readonly proposal: Proposal;
}
type Step<Data = unknown> = PhaseStep<Server, InGroup & Data>;

const group = ({ data }: EmittedNote<Server, InGroup>): string => data.group;
const proposal = ({ data }: EmittedNote<Server, InGroup>): string =>
  `${data.group} ${formatProposal(data.proposal)}`;
const peersOf = ({ data, node, server }: Step): string =>
  formatList(
    inNodeOrder(server.shards.get(data.group)?.range.members.filter((id) => id !== node) ?? []),
  );

/** A request's way to its group, and the groups' elections. */
export const phases: TypedPhases<Server> = {
  decisions: ['route'],
  charts,
  fate,
  condition,
  horizonMicros: seconds(6),
  commonStops: ['discarded'],
  play: { campaign: 'whole', 'correct-route': 'skip', commit: 'whole' },
  stops: {
    route: {
      subject: proposal,
      maxStops: 2,
      text: ({ data, node }: Step<{ leader: NodeId }>) =>
        `The key ${data.proposal.operation.key} belongs to ${data.group}, led by ${data.leader}, according to ${node}’s routing cache. So ${node} forwards ${formatProposal(data.proposal)} there.`,
    },
    'correct-route': {
      maxStops: 1,
      text: ({ data, node, server }: Step<Route>) =>
        `${node}’s request is rejected with a hint to try ${data.leader} for ${data.range.group}. ${node} updates its cache${server.forwarded.size > 0 ? ' and retries' : ', but has used all its attempts'}.`,
    },
    append: {
      subject: proposal,
      text: (step: Step) =>
        `${step.node}, the leader of ${step.data.group}, appends ${formatProposal(step.data.proposal)} and sends it to ${peersOf(step)}. Only this group’s replicas take part.`,
    },
    commit: {
      notes: ['commit', 'apply'],
      when: ({ data, server }: EmittedNote<Server, InGroup>) =>
        server.rafts.get(data.group)?.role === 'leader',
      subject: proposal,
      text: ({ data, node }: Step) =>
        `A majority of ${data.group} stores ${formatProposal(data.proposal)}, so ${node} commits and executes it. Each group has its own log, and waits for no other.`,
    },
    campaign: {
      subject: group,
      text: (step: Step) =>
        `${step.node} hears from no leader of ${step.data.group}, so it asks ${peersOf(step)} for votes. The election concerns only this group.`,
    },
    elected: {
      subject: group,
      text: ({ data, node }: Step) =>
        `${node} wins a majority of ${data.group} and becomes its leader, so that range can commit.`,
    },
  },
};
