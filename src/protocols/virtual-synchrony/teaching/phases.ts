import {
  type EmittedNote,
  formatServers,
  formatTruncatedList,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatUpdate, type Server, type TopicView, type View } from '../algorithm/state.ts';
import { condition, fate } from './endings.ts';

type Step<Data = unknown> = PhaseStep<Server, { label: string; view: number } & Data>;

/** An action on a topic is several words, which need quotation marks in a sentence. */
const quote = (label: string): string => (/^[^=]* /.test(label) ? `“${label}”` : label);

const byUpdate = {
  subject: ({ data }: EmittedNote<Server, { label: string }>): string => data.label,
};
const byView = {
  subject: ({ server }: EmittedNote<Server>): number => server.view.id,
  maxStops: 2,
};

const describeProposal = ({ data: { next }, node }: Step<{ next: View }>): string => {
  const flushed = formatTruncatedList(
    next.flushed.map(({ update }) => quote(formatUpdate(update))),
    2,
  );
  return `${node} proposes view ${next.id} with ${formatServers(next.members)}. ${flushed ? `It attaches ${flushed} from the flush, for any survivor that has missed it.` : 'The old members vote on it, so that they agree on which view comes next.'}`;
};

/** The phases of a multicast and of a view change. The member's own states are its chart. */
export const phases: TypedPhases<Server> = {
  decisions: ['suspect', 'lose-majority'],
  fate,
  condition,
  horizonMicros: seconds(4),
  commonStops: [],
  skippedNotes: ['left'],
  play: { submitted: 'whole', flushed: 'brief' },
  stops: {
    submitted: {
      ...byUpdate,
      text: ({ data, node }: Step<{ sequencer: NodeId | null }>) =>
        data.sequencer === null
          ? `${node} multicasts ${quote(data.label)} to view ${data.view}. Each member keeps a copy until it is stable, which means that all members have it.`
          : `${node} sends SUBMIT ${quote(data.label)} to the sequencer ${data.sequencer}, which puts all multicasts in one order.`,
    },
    sequence: {
      ...byUpdate,
      text: ({ data, node }: Step) =>
        `The sequencer ${node} numbers ${quote(data.label)} and multicasts it, so that the members can deliver in the same order.`,
    },
    'held-back': {
      ...byUpdate,
      text: ({ data, nodes, server }: Step) =>
        `${formatServers(nodes, 'holds', 'hold')} ${quote(data.label)} back until every earlier message is delivered${server.self.parameters.uniform ? ' and every member has acknowledged it' : ''}.`,
    },
    flushed: {
      notes: ['delivered'],
      ...byUpdate,
      when: ({ data, server }: EmittedNote<Server, { view: number }>) => data.view < server.view.id,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'takes', 'take')} ${quote(data.label)} from the flush just before leaving view ${data.view}, so as to end it with the same messages as the other survivors.`,
    },
    'topic-view': {
      subject: ({ data }: EmittedNote<Server, TopicView>) => `${data.topic} v${data.number}`,
      text: ({ data, nodes }: Step<TopicView>) =>
        `${formatServers(nodes, 'installs', 'install')} view ${data.number} of the topic ${data.topic}, with ${formatServers(data.subscribers)}. It decides who delivers the publications that follow.`,
    },
    'topic-message': {
      ...byUpdate,
      isResult: true,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'delivers', 'deliver')} “${data.label}”. A member that does not subscribe to the topic skips it.`,
    },
    delivered: {
      when: ({ data }: EmittedNote<Server, { isForTopic: boolean }>) => !data.isForTopic,
      ...byUpdate,
      isResult: true,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'delivers', 'deliver')} ${quote(data.label)} in view ${data.view}.`,
    },
    'request-membership': {
      text: ({ data, node }: Step<{ joins: boolean }>) =>
        `${node} asks to ${data.joins ? 'join' : 'leave'} the group. Membership changes only when the members install a new view.`,
    },
    suspect: {
      maxStops: 1,
      text: ({ data, notes }: Step<{ member: NodeId }>) =>
        `${formatServers(
          notes.flatMap((each) => (each.data.member === data.member ? each.node : [])),
          'suspects',
          'suspect',
        )} ${data.member}, whose heartbeats have stopped arriving. A suspect can be excluded even if it is running.`,
    },
    'lose-majority': {
      maxStops: 1,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes)} cannot hear a majority of view ${data.view} and must block, because the other members may form a view of their own.`,
    },
    'start-view-change': {
      ...byView,
      text: ({ node }) =>
        `As the oldest unsuspected member, ${node} starts a FLUSH: the old view’s messages must be settled before a new view begins.`,
    },
    flush: {
      ...byView,
      when: ({ before, server }) => server.change === null && before.view.id === server.view.id,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'replies', 'reply')} FLUSH-OK with any unstable messages of view ${data.view}: those that some member may not have received.`,
    },
    propose: { ...byView, text: describeProposal },
    excluded: {
      ...byView,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'is', 'are')} not in view ${data.view}, and can return only by joining anew.`,
    },
    joined: {
      ...byView,
      text: ({ nodes }) =>
        `${formatServers(nodes, 'joins', 'join')} with a state transfer: a copy of the group’s state takes the place of the messages of earlier views.`,
    },
    installed: {
      ...byView,
      when: ({ before }) =>
        before.change !== null ||
        (before.promised === 0 && before.view.members.includes(before.self.id)),
      text: ({ data, nodes }: Step) =>
        `View ${data.view} is accepted, so ${formatServers(nodes, 'installs', 'install')} it. Multicasts resume at each member when INSTALL reaches it.`,
    },
  },
};
