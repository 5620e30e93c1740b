import {
  defineNotes,
  formatCount,
  formatList,
  formatTally,
  type NodeId,
} from '../../../kit/internal.ts';
import type { TopicView, Vector, View } from '../algorithm/state.ts';

interface Labelled {
  readonly label: string;
}
interface InView {
  readonly view: number;
}
interface Member {
  readonly member: NodeId;
}
interface Ballots {
  readonly ballot: number;
  readonly promised: number;
}

/** Emits one of the protocol's notes. The monitors read `submitted`, `delivered` and `installed`. */
export const note = defineNotes({
  refuse: {},
  read: {},
  'request-membership': {
    text: ({ joins }: { readonly joins: boolean }) =>
      `asks to ${joins ? 'join' : 'leave'} the group`,
  },
  'wait-for-view': {},
  submitted: {
    text: ({ label, sequencer }: Labelled & { readonly sequencer: NodeId | null }) =>
      sequencer === null ? `multicasts ${label}` : `sends ${label} to the sequencer ${sequencer}`,
  },
  sequence: {
    rule: 'virtual-synchrony/one-sequencer',
    text: ({ label }: Labelled) => `numbers ${label} and multicasts it`,
  },
  'held-back': {
    text: ({ label }: Labelled) => `holds back ${label}`,
    values: ({ delivered, timestamp }: Record<'delivered' | 'timestamp', Vector>) =>
      `VT(m) = [${timestamp}], VT = [${delivered}]`,
    callout: 'Not yet deliverable',
  },
  delivered: {
    outcome: 'committed',
    label: ({ label }: Labelled) => `${label} delivered`,
    text: ({ isForTopic, label, view }: Labelled & InView & { readonly isForTopic: boolean }) =>
      isForTopic ? `processes “${label}”` : `delivers ${label} in view ${view}`,
    values: ({ label }: Labelled) => label,
  },
  'topic-view': {
    text: ({ number, subscribers, topic }: TopicView) =>
      `installs view ${number} of ${topic} with ${formatList(subscribers) || 'no subscribers'}`,
  },
  'topic-message': { text: 'delivers it as a subscriber' },
  suspect: {
    outcome: 'suspected',
    label: ({ member }: Member) => `${member} suspected`,
    text: ({ member }: Member) => `suspects ${member}`,
    values: ({ limit }: { readonly limit: number }) => `${limit + 1} > ${limit}`,
    callout: 'No heartbeats',
  },
  'lose-majority': {
    outcome: 'blocked',
    label: ({ member }: Member) => `${member} blocked`,
    text: ({ view }: InView) => `no longer hears from a majority of view ${view} and blocks`,
    values: formatTally,
  },
  'start-view-change': {
    important: true,
    text: 'starts a view change',
    values: ({ ballot }: Pick<Ballots, 'ballot'>) => `b = ${ballot}`,
  },
  flush: {
    rule: 'virtual-synchrony/stop-sending-in-flush',
    text: ({ view }: InView) => `stops multicasting and flushes view ${view}`,
    values: ({ count }: { readonly count: number }) => formatCount(count, 'unstable message'),
  },
  'await-members': { values: formatTally },
  propose: {
    rule: 'virtual-synchrony/majority-of-last-view',
    text: ({ next }: { readonly next: View }) =>
      `proposes view ${next.id} with ${formatList(next.members)}`,
  },
  accept: { values: ({ ballot, promised }: Ballots) => `${ballot} ≥ ${promised}` },
  flushed: {
    rule: 'virtual-synchrony/flush-before-view',
    text: 'catches up from the flush',
  },
  left: {
    outcome: 'committed',
    label: ({ member }: Member) => `${member} leaves`,
    text: 'leaves the group',
  },
  excluded: {
    outcome: 'refused',
    label: ({ member }: Member) => `${member} excluded`,
    text: ({ view }: InView) => `learns that view ${view} excludes it`,
  },
  joined: {
    rule: 'virtual-synchrony/state-transfer',
    outcome: 'recovered',
    label: ({ member }: Member) => `${member} joins`,
    text: 'joins the group and takes its state',
  },
  installed: {
    quorum: ['accept'],
    outcome: 'elected',
    label: ({ view }: InView) => `view ${view} installed`,
    text: ({ members, view }: InView & { readonly members: string }) =>
      `installs view ${view} with ${members}`,
  },
});
