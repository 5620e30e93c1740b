import type { ClusterView, FreePlayExperiment } from '../../../kit/internal.ts';
import { unlessRuleOff } from '../../families/agreement/narration.ts';
import { formatHistory, type History } from '../algorithm/history.ts';
import type { Server } from '../algorithm/state.ts';

/** Returns the history of a server that has learned exactly the two writes. */
const learnedPair = ({ servers }: ClusterView<Server>): History | undefined =>
  servers
    .map(({ state }) => state.learned)
    .find(
      (history) =>
        history.length === 2 && history.every(({ command }) => command.operation?.kind === 'put'),
    );

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'race-two-writes-to-different-keys',
    title: 'Race two writes to different keys',
    question: 'Must the acceptors agree on their order?',
    scene: 'The writes x=1 and y=2 will reach the acceptors in different orders.',
    setup: ['link c1>n3 c1>n4 c2>n1 c2>n2 c2>n5 latency 20 ms', 'c1 put x=1, c2 put y=2'],
    answer: unlessRuleOff<Server>((cluster) => {
      const history = learnedPair(cluster);
      if (history?.[1]?.depth !== 0 || cluster.notes('order-commands').length > 0) return null;
      return {
        kind: 'commute',
        text: 'No. Writes to different keys commute, so both orders count as the same history. Both were chosen in the fast ballot, bypassing the leader.',
      };
    }),
    expects: {
      stops: ['fast-vote', 'learned'],
      answer: 'commute',
      notes: ['learned'],
      withoutNotes: ['collision'],
      replies: ['ok', 'ok'],
    },
  },
  {
    id: 'race-two-writes-to-the-same-key',
    title: 'Race two writes to the same key',
    question: 'What happens when the order matters?',
    scene: 'The writes x=1 and x=2 will reach the acceptors in different orders.',
    setup: ['link c1>n3 c1>n4 c2>n1 c2>n2 c2>n5 latency 20 ms', 'c1 put x=1, c2 put x=2'],
    answer: unlessRuleOff<Server>((cluster) => {
      const history = learnedPair(cluster);
      if (history?.[1]?.depth !== 1 || cluster.notes('collision').length === 0) return null;
      const value = formatHistory(history);
      return {
        kind: 'ordered',
        value,
        text: `The votes collide, and a leader has to run a new ballot, which costs extra message delays. It fixed the order [${value}] for every learner.`,
      };
    }),
    expects: {
      stops: ['collision', 'order-commands'],
      answer: 'ordered',
      notes: ['collision', 'learned'],
      replies: ['ok', 'ok'],
    },
  },
];
