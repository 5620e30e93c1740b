import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { sendToAll } from '../index.ts';

/** A request that is sent at 1 s and delayed by 3 s arrives 4 ms before the end, so n1 has not yet passed it on. */
const runOf = (steps: string, ends = '4.014 s') =>
  storyRun(
    sendToAll,
    `# (ends ${ends})
    with nodes 3, latency 10 ms, disks 0 ms, attempts 1
    100 ms c1 put x=1 to n1
    500 ms heal
    ${steps}`,
  );

const statusOf = (run: ReturnType<typeof runOf>) =>
  judgeRun(run).find(({ id }) => id === 'convergence')?.status;

/** n2 misses the first write for good. */
const DIVERGE = '50 ms cut n1>n2';

describe.each([
  '1.001 s delay c1>n1#2 by 3 s',
  '1.001 s delay request by 3 s',
  '1.001 s delay request from c1 to n1 by 3 s',
  '900 ms delay request by 3 s',
  '1.001 s delay request by 1 s\n1.5 s delay c1>n1#2 by 2 s',
])('the deadline for convergence after %j', (delay) => {
  const write = `1 s c1 put y=2 to n1\n${delay}`;

  it('starts again when the delayed write arrives', () => {
    expect(statusOf(runOf(write))).toBe('not-applicable');
    expect(statusOf(runOf(write, '6 s'))).toBe('holds');
    expect(statusOf(runOf(`${DIVERGE}\n${write}`, '6 s'))).toBe('violated');
  });

  it('is not moved by a delayed read', () => {
    expect(statusOf(runOf(`${DIVERGE}\n1 s c1 get x to n1\n${delay}`))).toBe('violated');
  });

  it('is not moved by a delayed write that is lost', () => {
    expect(statusOf(runOf(`${DIVERGE}\n${write}\n2 s drop c1>n1#2`))).toBe('violated');
  });

  it('is not moved before the delayed write arrives', () => {
    const run = runOf(`${DIVERGE}\n${write}`);
    run.seekTo(4_000_000);
    expect(statusOf(run)).toBe('violated');
  });
});
