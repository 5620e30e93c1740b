import { expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { gossip } from '../gossip/index.ts';
import { raft } from '../raft/index.ts';
import { sendToAll } from '../send-to-all/index.ts';
import { storyRun } from './scenario-runs.ts';

it.each([
  [
    'gossip/deleted-stays-deleted',
    'with a short certificate lifetime',
    gossip,
    `# (ends 5 s)
    with few, certificateLifetime 500 ms
    20 ms c1 put x=1 to n1
    1 s isolate n7
    1.23 s c2 delete x to n4
    3 s heal`,
  ],
  [
    'gossip/convergence',
    'with push-pull rumours alone',
    gossip,
    `# (ends 12 s)
    with few, antiEntropy "none"
    0 ms isolate n7
    20 ms c1 put x=1 to n1
    2 s heal`,
  ],
  [
    'send-to-all/determinism',
    'when a delayed request is retried',
    sendToAll,
    `# (ends 1 s)
    with by-hand, samples once, timeout 200 ms
    100 ms c1 sample x random to n1
    102 ms delay c1>n1#1 by 200 ms`,
  ],
])('%s is violated and not guaranteed %s', (property, _, protocol, story) => {
  expect(judgeRun(storyRun(protocol, story), { properties: [property] })).toMatchObject([
    { holds: false, promised: false },
  ]);
});

it('Raft does not guarantee liveness while its leader can send but not receive', () => {
  const run = storyRun(
    raft,
    `# (ends 4 s)
    with nodes 3
    0 ms campaign n1
    200 ms cut n2>n1 n3>n1`,
  );
  const verdict = judgeRun(run).find(({ id }) => id === 'raft/somebody-can-be-served');
  expect(verdict).toMatchObject({ status: 'violated', promised: false });
  expect(verdict.sentence.match(/during a partial partition/g)).toHaveLength(1);
});
