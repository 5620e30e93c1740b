import {
  type ClusterView,
  formatServers,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatAmount } from '../algorithm/mass.ts';
import { type Aggregator, estimateOf } from '../algorithm/node.ts';
import { condition, fate, formatRange, isClose } from './endings.ts';
import type { Addition } from './notes.ts';

const once = { gapMicros: 0, maxStops: 1 };
/** Epochs repeat whatever the user does, so only the first restart is explained. */
const EXPLAINED_EPOCH = 2;

const formatEstimates = ({ running }: ClusterView<Aggregator>): string =>
  formatRange(running.map(({ state }) => estimateOf(state)));

/** How an input reaches every estimate. Push-sum has no state chart. */
export const phases: TypedPhases<Aggregator> = {
  decisions: ['restart', 'mix', 'halfway'],
  charts: [],
  fate,
  condition,
  commonStops: [],
  horizonMicros: seconds(9),
  play: { 'store-input': 'whole', restart: 'whole', halfway: 'brief' },
  stops: {
    'store-input': {
      subject: ({ server }) => server.input,
      text: ({ node, server }) =>
        `${node} stores the input ${server.input}. No estimate changes yet, because nodes contribute their inputs only when an epoch starts.`,
    },
    result: {
      notes: ['new-epoch'],
      maxStops: 1,
      isResult: true,
      when: ({ before, server }) =>
        before.result !== null && !isClose(server.result, before.result),
      text: ({ before, node, server }) =>
        `Epoch ${before.epoch} ends. ${node} records ${formatAmount(server.result)} as its result in place of ${formatAmount(before.result)}, and starts again from its input.`,
    },
    restart: {
      notes: ['new-epoch'],
      maxStops: 1,
      when: ({ server }) => server.epoch === EXPLAINED_EPOCH,
      text: ({ nodes, server }) =>
        `${formatServers(nodes, 'starts', 'start')} epoch ${server.epoch} with a fresh sum s and weight w, and the estimate s/w. In every round, a node sends half of both to a random node.`,
    },
    mix: {
      ...once,
      notes: ['add-share'],
      when: ({ server }) => server.epoch === EXPLAINED_EPOCH && server.round <= 1,
      text: ({ before, cluster, data, node }: PhaseStep<Aggregator, Addition>) => {
        // The stop waits for the disk, and another share can arrive meanwhile.
        const { sum, weight } =
          cluster.servers.find(({ id }) => id === node)?.state.mass ?? data.mass;
        const since =
          sum === data.mass.sum && weight === data.mass.weight
            ? ''
            : ` After further mixing, it has s = ${formatAmount(sum)} and w = ${formatAmount(weight, 2)}.`;
        return `${node} adds ${data.from}’s share to its own, which gives s = ${formatAmount(data.mass.sum)} and w = ${formatAmount(data.mass.weight, 2)}. Its estimate moves from ${formatAmount(estimateOf(before))} to ${formatAmount(data.estimate)}.${since}`;
      },
    },
    halfway: {
      notes: ['send-share', 'keep-both-halves'],
      maxStops: 1,
      when: ({ server }) =>
        server.round === Math.ceil(server.self.parameters.epochRounds / 2) &&
        server.result !== null &&
        !isClose(estimateOf(server), server.result),
      text: ({ cluster, node, server }) =>
        `After ${server.round} rounds of mixing, the nodes estimate ${formatEstimates(cluster)}. Until the epoch ends, ${node} still reports its previous result, ${formatAmount(server.result)}.`,
    },
  },
};
