import { expect, it } from 'vitest';
import { judgeRun } from '../../check/judge-run.ts';
import { loadProtocol } from '../index.ts';
import { storyRun } from './scenario-runs.ts';

const judge = async (id: string, story: string) => {
  const run = storyRun((await loadProtocol(id.split('/')[0]!))!, story);
  run.advanceTo(run.scenario.untilMicros);
  return judgeRun(run, { properties: [id] })[0];
};
const FAST = 'latency 10 ms, disks 1 ms';

it.each([
  ['zab/liveness', `with nodes 5, ${FAST}\n0 ms isolate n5 from n2 n3 n4`],
  ['viewstamped-replication/liveness', `with nodes 3, ${FAST}\n0 ms cut n2>n1\n0 ms cut n3>n1`],
  [
    'chandra-toueg/termination',
    `with nodes 5, ${FAST}\n0 ms isolate n1 from n3 n4 n5\n10 ms put x=1 via n2`,
  ],
])('reports a stall of %s in a partial partition, without a guarantee', async (id, script) => {
  expect(await judge(id, `# (ends 9 s)\n${script}`)).toMatchObject({
    status: 'violated',
    promised: false,
    assumption: expect.stringContaining('partial partition'),
  });
});

it('counts the elections behind a verdict, and is pending without a quorum', async () => {
  const story = `# (ends 4 s)\nwith nodes 3, ${FAST}\n1 s crash leader`;
  expect(await judge('raft/somebody-can-be-served', story)).toMatchObject({
    status: 'holds',
    evidence: { count: 2, text: '2 periods without a leader, each ended' },
  });
  expect(await judge('raft/somebody-can-be-served', `${story}\n3 s crash leader`)).toMatchObject({
    status: 'undecided',
    sentence: expect.stringMatching(/^Pending: no running server has the quorum/),
  });
});

it('does not judge election safety before any election', async () => {
  expect(await judge('raft/election-safety', '# (ends 50 ms)\nwith nodes 3')).toMatchObject({
    status: 'not-applicable',
    evidence: null,
  });
});

it('still checks that SWIM’s groups merge when a clock drifts slightly', async () => {
  const script = '0 ms clock n2 rate 1.002\n100 ms partition n1 n2 | n3 n4\n1.5 s heal';
  const story = `# (ends 8 s)\nwith nodes 4, latency 10 ms\n${script}`;
  expect(await judge('swim/recovery', story)).toMatchObject({ status: 'violated' });
});

it('awaits a CRDT update only from its issue until its delivery', async () => {
  const story = (ends: string) => `# (ends ${ends})\nwith nodes 3, ${FAST}\n100 ms put x=1 via n1`;
  expect(await judge('crdt/eventual-delivery', story('115 ms'))).toMatchObject({
    status: 'undecided',
  });
  expect(await judge('crdt/eventual-delivery', story('1 s'))).toMatchObject({ status: 'holds' });
});
