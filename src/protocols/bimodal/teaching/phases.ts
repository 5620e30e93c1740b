import {
  type EmittedNote,
  formatCount,
  formatList,
  formatServers,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatId, isOutstanding, lacks, type Member } from '../algorithm/member.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';
import type { Early, Gap, Multicast, Solicitation, Transfer } from './notes.ts';

const once = { gapMicros: 0, maxStops: 1 };
const subject = ({ data }: EmittedNote<Member, { value: string }>): string => data.value;

/** The unreliable multicast, and its repair by anti-entropy. */
export const phases: TypedPhases<Member> = {
  charts,
  fate,
  condition,
  commonStops: [],
  horizonMicros: seconds(6),
  play: { multicast: 'whole', solicit: 'brief' },
  stops: {
    multicast: {
      subject,
      text: ({ data, node }: PhaseStep<Member, Multicast>) =>
        `Phase 1: ${node} sends MULTICAST ${data.value} to every member, as message ${formatId(data.id)}. Nobody acknowledges it, so it is cheap but unreliable.`,
    },
    deliver: {
      subject,
      maxStops: 1,
      when: ({ before, data, node }: EmittedNote<Member, Multicast>) =>
        data.id.sender.split('.')[0] !== node && lacks(before, data.id),
      text: ({ data, nodes, server }: PhaseStep<Member, Multicast>) =>
        `${formatServers(nodes, 'delivers', 'deliver')} ${data.value}. Each receiver buffers it for ${formatCount(server.self.parameters.roundsKept, 'round')}, in case another member has missed it.`,
    },
    solicit: {
      ...once,
      text: ({ data, node }: PhaseStep<Member, Solicitation>) =>
        `Phase 2: ${data.peer} has gossiped a DIGEST of its buffer to ${node}, which sees that it lacks ${formatList(data.ids.map(formatId))} and replies SOLICIT.`,
    },
    repaired: {
      ...once,
      text: ({ data, node }: PhaseStep<Member, Transfer>) =>
        `${node} sends RETRANSMIT ${data.value} to ${data.peer} from its buffer. Any member can repair a loss, so the work does not all fall on the sender.`,
    },
    recovered: {
      ...once,
      subject,
      isResult: true,
      text: ({ data, node }: PhaseStep<Member, Transfer>) =>
        `${node} receives the missing ${data.value} from ${data.peer}, and will now list it in its own digests.`,
    },
    'held-back': {
      subject,
      maxStops: 1,
      // On a FIFO link, the repair can arrive at the same instant, and then nobody waits.
      text: ({ cluster, data, node, nodes }: PhaseStep<Member, Early>) =>
        cluster.where((member) => !isOutstanding(member, data.id)).some((id) => nodes.includes(id))
          ? null
          : `${node} receives ${formatId(data.id)} but lacks ${formatId(data.next)}. To keep FIFO order, it holds the new message back and waits for a repair.`,
    },
    gap: {
      ...once,
      text: ({ data, node, server }: PhaseStep<Member, Gap>) =>
        `After ${formatCount(server.self.parameters.roundsKept, 'round')}, ${node} still lacks ${formatId({ sender: data.before.sender, sequence: data.first })}. It gives up, reports a gap to the application and delivers ${formatId(data.before)}.`,
    },
  },
};
