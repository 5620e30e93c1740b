import { expect, test } from 'vitest';
import { writeNow } from '../actions/commands.ts';
import { describeEvent } from '../history/narration.ts';
import { openPlayground } from '../testing/open-playground.ts';

test('a Raft write stops at the append, each follower, the commit and the reply', async () => {
  const { session, next } = await openPlayground('raft');
  writeNow(undefined, session);
  const received = Array.from({ length: 7 }, next).map(({ record }) =>
    record?.kind === 'deliver' ? record.message.message.type : null,
  );
  expect(received).toEqual([
    'request',
    ...Array(4).fill('appendEntries'),
    'appendEntriesResponse',
    'reply',
  ]);
});

test('a gossiped write is followed to other replicas after the reply', async () => {
  const { session, next } = await openPlayground('gossip');
  writeNow(undefined, session);
  const nodes = Array.from({ length: 15 }, next).map(({ record }) => record?.node);
  expect(new Set(nodes).size).toBeGreaterThan(10);
});

test('a fault that ABD tolerates shows a lost message, then clients still being served', async () => {
  const { session, next } = await openPlayground('abd');
  session.intervene({ kind: 'kill', node: 'n1' });
  const stops = Array.from({ length: 5 }, next);
  expect(new Set(stops.map(({ nowMicros }) => nowMicros)).size).toBe(5);
  const text = stops.map((stop) => stop.text).join(' ');
  expect(text).toMatch(/to n1 is lost.*receives a reply/);
});

test('scripted events are not attributed to the user', async () => {
  const { session, run, protocol } = await openPlayground('nakamoto');
  const story = protocol.scenarios.find(({ id }) => id === 'first-visit')?.scenario;
  if (story === undefined) throw new Error('Nakamoto has no first visit.');
  session.open(protocol, story);
  run().advanceTo(story.untilMicros);
  const text = [...run().records].map((record) => describeEvent(protocol, record).text).join(' ');
  expect(text).toContain('timer is triggered');
  expect(text).not.toMatch(/\byour?\b/i);
});
