import { expect, it } from 'vitest';
import { describeNetworkEffectSinceFault } from './count-message-faults.ts';

const sent = [
  ['PREPARE', 10_000],
  ['COMMIT', 30_000],
  ['COMMIT', null],
].map(([type, diesAtMicros]) => ({
  from: 'n1',
  to: 'n2',
  message: { type },
  sentAtMicros: 0,
  arrivesAtMicros: 40_000,
  diesAtMicros,
  lossReason: diesAtMicros && 'loss',
}));
const lookahead = {
  records: [{ atMicros: 0, sent }],
  untilMicros: 50_000,
  world: { scenario: { nodes: 2 } },
  log: { protocol: { describeMessage: ({ type }) => ({ label: type }) } },
};
const lossy = { isEverywhere: true, links: [], loss: 0.5, extraDelayMicros: 0 };

it.each([
  [0, 'Your next request will show how the cluster copes with the lossy network.'],
  [9_999, 'So far, the cluster copes with the lossy network.'],
  [10_000, 'Meanwhile, the lossy network lost 1 of 3 messages (“PREPARE”).'],
  [30_000, 'Meanwhile, the lossy network lost 2 of 3 messages.'],
])('counts only the messages that have been lost by %i µs', (endMicros, sentence) => {
  expect(describeNetworkEffectSinceFault(lookahead, lossy, { endMicros, isUnharmed: true })).toBe(
    sentence,
  );
});
