import {
  type FreePlayExperiment,
  formatDuration,
  hasOnlyLostMessages,
} from '../../../kit/internal.ts';
import { formatUpdate, type Member } from '../algorithm/member.ts';
import { condition } from './endings.ts';
import type { Ack, Override } from './notes.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Member>[] = [
  {
    id: 'crash-a-member',
    title: 'Crash a member',
    repeats: 'crash',
    question: 'How does a missed ping become a confirmed failure?',
    scene: 'n5 has crashed.',
    setup: ['crash n5'],
    answer(cluster) {
      const result = condition(cluster);
      const [suspected, confirmed] = ['suspected', 'confirmed'].map((id) =>
        cluster.notes(id).find(({ data }) => data['member'] === 'n5'),
      );
      if (result?.kind !== 'removed' || !result.nodes?.includes('n5') || !suspected || !confirmed)
        return null;
      return {
        ...result,
        text: `An unanswered probe made ${suspected.node} suspect n5. After ${formatDuration(confirmed.atMicros - suspected.atMicros)} without a refutation, ${confirmed.node} confirmed the failure. Every running member now marks n5 as failed.`,
      };
    },
    expects: {
      stops: ['probe-indirectly', 'suspected', 'confirmed'],
      answer: 'removed',
      notes: ['suspected', 'confirmed'],
    },
  },
  {
    id: 'cut-one-link',
    title: 'Cut one link',
    question: 'Do the two members suspect each other?',
    scene: 'n1 and n3 cannot reach each other, but both can reach the others.',
    setup: ['cut n1<>n3'],
    answer(cluster) {
      const [ack] = cluster.notes<Ack>('indirect-ack');
      if (!ack || cluster.notes('suspected', 'failed-unsuspected').length > 0) return null;
      return {
        kind: 'detour',
        nodes: [ack.node],
        value: ack.data.from,
        text: `No. ${ack.node}’s direct PING failed, but ${ack.data.probe.target}’s ACK came back through ${ack.data.from} within the period. Indirect probes tell a broken link from a failed member.`,
      };
    },
    expects: {
      stops: ['probe-indirectly', 'relay-ack'],
      answer: 'detour',
      withoutNotes: ['suspected'],
    },
  },
  {
    id: 'pause-a-member-briefly',
    title: 'Pause a member briefly',
    question: 'Can it clear itself of the suspicion?',
    scene: 'n4 was paused until another member suspected it, and has just resumed.',
    setup: ['pause n4', { note: 'suspected' }, 'resume n4'],
    answer(cluster) {
      const refuted = cluster.notes<Override>('refuted').find(({ node }) => node === 'n4');
      if (!refuted || condition(cluster)?.kind !== 'intact') return null;
      return {
        kind: 'refuted',
        text: `Yes. n4 raised its incarnation number, so ${formatUpdate(refuted.data.update)} overrode ${formatUpdate(refuted.data.known)}. Every member lists it as alive again.`,
      };
    },
    expects: {
      stops: ['refuted'],
      answer: 'refuted',
      notes: ['refuted'],
      withoutNotes: ['confirmed'],
    },
  },
  {
    id: 'lose-some-probes',
    title: 'Lose some probes',
    isFolded: true,
    question: 'Is a healthy member ever suspected?',
    scene: 'Every member is running, but 30% of the messages between them are now lost at random.',
    setup: ['link servers loss 30%'],
    answer(cluster) {
      const [suspected] = cluster.notes('suspected');
      if (!suspected || !hasOnlyLostMessages(cluster)) return null;
      const member = String(suspected.data['member']);
      return {
        kind: 'false-suspicion',
        nodes: [suspected.node],
        value: member,
        text: `Yes. ${suspected.node} got no ACK in time and suspected ${member}, which was running all along. This is a false suspicion, and it is why SWIM gives a suspect time to refute.`,
      };
    },
    expects: {
      stops: ['probe-indirectly', 'suspected', 'refuted'],
      answer: 'false-suspicion',
      notes: ['suspected', 'refuted'],
    },
  },
];
