import type { FreePlayExperiment, NodeId } from '../../../kit/internal.ts';
import { unlessRuleOff } from '../../families/agreement/narration.ts';
import { formatBatch, type Server } from '../algorithm/state.ts';

/** Builds an answer from the first round that decided, unless its coordinator was n1. */
const afterRotation = (
  explain: (coordinator: NodeId, round: number, value: string) => string | null,
) =>
  unlessRuleOff<Server>((cluster) => {
    const [first] = cluster.notes('majority-acknowledges');
    if (first === undefined || first.node === 'n1') return null;
    const {
      before: { estimate, round },
      node,
    } = first;
    const text = explain(node, round, formatBatch(estimate.batch));
    return text === null ? null : { kind: 'rotated', nodes: [node], value: round, text };
  });

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'crash-the-coordinator',
    title: 'Crash the coordinator',
    question: 'How do the others get past its round?',
    scene: 'n1, the coordinator of the first round, has crashed.',
    setup: ['crash n1'],
    turns: [{ prompt: 'Write a value.', action: 'c1 put x=1 to n2' }],
    answer: (cluster) =>
      cluster.notes<{ suspect: NodeId }>('nack')[0]?.data.suspect === 'n1'
        ? afterRotation(
            (coordinator, round, value) =>
              `A server whose failure detector suspects n1 sends NACK and moves on. The coordinator rotates, and ${coordinator} decided ${value} in round ${round}.`,
          )(cluster)
        : null,
    expects: {
      stops: ['nack', 'proposal'],
      answer: 'rotated',
      notes: ['nack', 'decided'],
      replies: ['ok'],
    },
  },
  {
    id: 'pause-the-coordinator-during-its-round',
    title: 'Pause the coordinator mid-round',
    question: 'Can the others decide without it?',
    scene: 'n1 has proposed the write x=1, and is paused before any reply arrives.',
    setup: ['c1 put x=1 to n2', { note: 'proposal' }, { waitMillis: 2 }, 'pause n1'],
    turns: [{ prompt: 'Resume n1.', action: 'resume n1' }],
    answer: afterRotation(
      (coordinator, round, value) =>
        `Yes. A server that has replied moves on to the next round and its coordinator, taking its estimate along. ${coordinator} decided ${value} in round ${round}.`,
    ),
    expects: {
      stops: ['ack', 'proposal', 'decide'],
      answer: 'rotated',
      notes: ['decided'],
      replies: ['ok'],
      copies: { 'x=1': 3 },
    },
  },
];
