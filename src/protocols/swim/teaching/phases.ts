import {
  type EmittedNote,
  formatServers,
  inNodeOrder,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { describeLocalView } from '../../families/epidemic/local-view.ts';
import { formatUpdate, type Member, type Status, type Update } from '../algorithm/member.ts';
import { charts } from './charts.ts';
import { condition } from './endings.ts';
import type { Ack, IndirectProbe, Override } from './notes.ts';

/** Every member repeats each step for each silent peer, so one example stands for all. */
const once = { gapMicros: 0, maxStops: 1 };
const member = ({ data }: EmittedNote<Member, Pick<Update, 'member'>>): NodeId => data.member;
const learning = (status: Status) => ({
  ...once,
  notes: ['piggybacked'],
  when: ({ data }: EmittedNote<Member, Override>) =>
    data.update.status === status && data.known.status !== 'failed' && data.known.status !== status,
  subject: ({ data }: EmittedNote<Member, Override>) => data.update.member,
});

/** The steps from a missed ping to a refuted or confirmed failure. */
export const phases: TypedPhases<Member> = {
  charts,
  fate: describeLocalView,
  condition,
  commonStops: [],
  horizonMicros: seconds(6),
  play: { 'probe-indirectly': 'whole', suspected: 'whole', refuted: 'whole' },
  stops: {
    'probe-indirectly': {
      ...once,
      text: ({ data, node }: PhaseStep<Member, IndirectProbe>) =>
        `${node}’s PING to ${data.target} got no ACK in time. Perhaps only that path is faulty, so ${node} sends PING-REQ, asking ${formatServers(inNodeOrder(data.relays))} to try.`,
    },
    'relay-ack': {
      ...once,
      text: ({ data: { probe }, node }: PhaseStep<Member, Ack>) =>
        `${node} has pinged ${probe.target} on behalf of ${probe.origin}, and ${probe.target} has answered. ${node} forwards the ACK to ${probe.origin}.`,
    },
    'indirect-ack': {
      ...once,
      isResult: true,
      text: ({ data, node }: PhaseStep<Member, Ack>) =>
        `${node} receives ${data.probe.target}’s ACK through ${data.from} before the period ends, so the probe succeeds.`,
    },
    suspected: {
      ...once,
      subject: member,
      text: ({ data, node }: PhaseStep<Member, Update>) =>
        `The period ends without an ACK. ${data.member} may only be slow, so ${node} marks it as suspect, not failed, and starts a timeout.`,
    },
    'spread-suspicion': {
      ...learning('suspect'),
      text: ({ data, node }: PhaseStep<Member, Override & { from: NodeId }>) =>
        `${node} learns from ${data.from} that ${data.update.member} is suspected. Updates are piggybacked on PINGs and ACKs, so they need no extra messages.`,
    },
    refuted: {
      ...once,
      text: ({ data, node }: PhaseStep<Member, Override>) =>
        `${node} hears ${formatUpdate(data.known)} about itself. It raises its incarnation number and spreads ${formatUpdate(data.update)}, which overrides that.`,
    },
    cleared: {
      ...learning('alive'),
      isResult: true,
      text: ({ data, node }: PhaseStep<Member, Override>) =>
        `${node} receives ${formatUpdate(data.update)} and stops suspecting ${data.update.member}.`,
    },
    confirmed: {
      ...once,
      notes: ['confirmed', 'failed-unsuspected'],
      subject: member,
      text: ({ data, id, node }: PhaseStep<Member, Pick<Update, 'member'>>) =>
        `${id === 'confirmed' ? 'The suspicion times out before any refutation arrives' : 'Without suspicion, one unanswered probe is enough'}, so ${node} declares ${data.member} failed and spreads Confirm.`,
    },
    expelled: {
      ...once,
      isResult: true,
      text: ({ node }) =>
        `${node} learns that it has been declared failed. Confirm cannot be refuted, so ${node} leaves the group.`,
    },
    readmitted: {
      ...once,
      subject: member,
      text: ({ data, node }: PhaseStep<Member, Update>) =>
        `${node} hears of a newer incarnation of ${data.member} than the one that was declared failed, and adds ${data.member} back to its list.`,
    },
  },
};
