import { expect, it } from 'vitest';
import { parseSimArguments } from './arguments.ts';
import { simulateStory } from './testing/simulate-story.ts';
import { writeWaits } from './waits.ts';

const print = async (asJson, untilMicros = 1_000_000) => {
  const story = await simulateStory('# A write (ends 1 s)\non primary-backup\n0.5 s c1 put x=1');
  const scenario = {
    ...story.scenario,
    nodes: 3,
    diskMicros: [0, 0],
    network: { latencyMicros: [10_000, 10_000] },
  };
  const parts = [];
  writeWaits({ protocol: story.protocol, scenario, seed: 1, untilMicros }, asJson, (text) =>
    parts.push(text),
  );
  return parts.join('');
};

it('prints a request’s parts and its critical path', async () => {
  const text = await print(false);
  expect(text).toContain('c1 waited 40 ms for 4 messages in a row.');
  expect(text).toContain('That is 20 ms between client and server and 20 ms among the servers.');
  expect(text).toMatch(/- 10 ms: c1 to n1.*has a quorum \(2 of 3\).*not waited for/s);
});

it('prints a line of JSON for a request', async () => {
  expect(JSON.parse(await print(true))).toMatchObject({
    request: 'c1#1',
    status: 'answered',
    micros: 40_000,
    parts: [
      { kind: 'client', micros: 20_000 },
      { kind: 'servers', micros: 20_000 },
    ],
  });
});

it('says so if the run ends before a request or its reply', async () => {
  expect(await print(false, 100_000)).toBe('No client sent a request in this run.\n');
  expect(await print(false, 515_000)).toContain('c1 has waited 15 ms so far.');
});

it.each(['--trace', '--why', '--captions', '--seed=1..2'])('cannot be combined with %s', (flag) => {
  expect(() => parseSimArguments(['raft/figure-8', '--waits', flag])).toThrow('--waits');
});
