import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { readRunnableFile } from '../../scenario/files/read-file.ts';
import { writeCaptions } from './captions.ts';

const captionsOf = async (story) => {
  const { protocol, scenario } = await readRunnableFile(story, loadProtocol);
  const { seed, untilMicros } = scenario;
  const parts = [];
  await writeCaptions({ protocol, scenario, seed, untilMicros }, false, (text) => parts.push(text));
  return parts.join('');
};

it.each([
  ['1 1 1 3', '1 1 1 2 2', '2 conflicting entries'],
  ['1 3 3', '1 2', '1 conflicting entry'],
])('tells what a leader with the log %s deletes from %s', async (leader, follower, deleted) => {
  expect(
    await captionsOf(`# A stale tail (ends 500 ms)
on raft
with by-hand, nodes 3, disk n1 n3 {log: ${leader}}, disk n2 {log: ${follower}}
10 ms campaign n1`),
  ).toContain(`n2 must delete ${deleted}.`);
});

it('names the quorum that lacks the only promise with a value', async () => {
  expect(
    await captionsOf(`# A late promise (ends 2 s)
on paxos
with nodes 5, disk n1 n2 {"minProposal": 1, "acceptedProposal": 1, "acceptedValue": "A"}
0 ms crash n1, link n2>n4 latency 80 ms
10 ms c1 propose B to n4`),
  ).toContain('n2’s promise has not arrived, but n4 has a quorum without it: n3, n4 and n5.');
});
