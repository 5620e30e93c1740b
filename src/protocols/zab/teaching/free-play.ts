import type { FreePlayExperiment, NodeId } from '../../../kit/internal.ts';
import { unlessRuleOff } from '../../families/agreement/narration.ts';
import type { Server } from '../algorithm/state.ts';
import { fate } from './endings.ts';
import { worldExperiment } from './world.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'crash-the-leader',
    title: 'Crash the leader',
    question: 'What must the next leader do before it accepts writes?',
    scene: 'The leader n5 has crashed after committing x=1.',
    setup: ['c1 put x=1 to n5', { waitMillis: 200 }, 'crash n5'],
    answer: unlessRuleOff<Server>((cluster) => {
      const last = cluster.notes<{ epoch: number }>('established').at(-1);
      if (last === undefined) return null;
      const {
        data: { epoch },
        node,
      } = last;
      return {
        kind: 'synchronised',
        nodes: [node],
        value: epoch,
        text: `It must finish discovery and synchronisation. A quorum promised ${node} epoch ${epoch}, and then stored the latest history, with every committed write.`,
      };
    }),
    expects: {
      stops: ['propose-epoch', 'select-history', 'elected'],
      answer: 'synchronised',
      notes: ['suspect-leader', 'established'],
      copies: { 'x=1': 4 },
    },
  },
  {
    id: 'cut-off-the-leader-during-a-write',
    title: 'Cut off the leader during a write',
    needs: ['nodes'],
    question: 'What becomes of a proposal that only a minority has logged?',
    scene: 'The leader n5 is cut off with n1, and c1 has just sent it x=1.',
    setup: ['partition n5 n1 c1 | n2 n3 n4 c2', 'c1 put x=1 to n5'],
    turns: [{ prompt: 'Heal the network.', action: 'heal' }],
    answer: unlessRuleOff<Server>((cluster) => {
      const [request] = cluster.requests;
      const result = request && fate(request, cluster);
      const [truncated] = cluster.notes<{ from: NodeId }>('truncated');
      if (!truncated || result?.kind !== 'discarded') return null;
      return {
        ...result,
        text: `It is discarded. The history of the new leader ${truncated.data.from} lacks x=1, so synchronisation truncated it. The write was never acknowledged.`,
      };
    }),
    expects: {
      stops: ['truncated'],
      answer: 'discarded',
      notes: ['established', 'truncated'],
      replies: ['unknown'],
      copies: { 'x=1': 0 },
    },
  },
  {
    id: 'read-from-a-follower-that-lags',
    title: 'Read from a follower that lags',
    question: 'Does a read see the last acknowledged write?',
    scene:
      'The write x=1 is acknowledged, but the link from the leader to n3 is slow, and c2 reads from n3.',
    setup: ['link n5>n3 latency 150 ms', 'c1 put x=1 to n5', { waitMillis: 70 }, 'c2 get x to n3'],
    answer: (cluster) => {
      const stale = cluster.requests
        .map((each) => fate(each, cluster))
        .find((each) => each?.effect === 'inconsistent');
      if (stale) return { ...stale, text: `Not always. ${stale.text}` };
      const [write, read] = cluster.requests;
      if (
        write?.operation.kind !== 'put' ||
        read?.result?.kind !== 'value' ||
        read.result.value !== write.operation.value
      )
        return null;
      return {
        kind: 'fresh',
        value: read.result.value,
        text: `This one does: it returned ${read.result.value}, because ${read.answeredBy} had delivered the write before it read its own copy. Only a sync before the read makes a follower wait for that.`,
      };
    },
    expects: { stops: ['serve-read'], answer: 'stale-read', replies: ['ok', 'none'] },
  },
  worldExperiment,
];
