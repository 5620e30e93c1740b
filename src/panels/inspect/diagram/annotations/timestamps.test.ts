import { expect, it } from 'vitest';
import { happenedBefore, LogicalClocks } from '../../../../check/run/logical-clocks.ts';
import { raft } from '../../../../protocols/raft/index.ts';
import { snapshot } from '../../../../protocols/snapshot/index.ts';
import { storyRun } from '../../../../protocols/testing/scenario-runs.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { describeCausalOrder, formatTimestamp } from './timestamp-text.ts';

const stamp = (run: Run) => {
  const clocks = new LogicalClocks();
  for (const record of run.records) clocks.observe(record);
  return clocks.events;
};

it('stamps and orders two messages that pass each other', () => {
  const nodes = ['n1', 'n2'];
  const run = storyRun(
    snapshot,
    '# (ends 1 s)\nwith textbook\n0 ms c1 transfer n2=1 to n1\n5 ms c2 transfer n1=1 to n2',
  );
  const events = stamp(run).filter(({ node }) => nodes.includes(node));
  expect(events.map(({ lamport }) => lamport)).toEqual([2, 2, 3, 3]);
  expect(events.map((event) => formatTimestamp(event, 'vector', nodes))).toEqual([
    '[1,0]',
    '[0,1]',
    '[1,2]',
    '[2,1]',
  ]);
  expect(describeCausalOrder(events.slice(1), 'vector', nodes)).toBe(
    'A happened before B, so [0,1] < [1,2].',
  );
  expect(describeCausalOrder(events.slice(2), 'vector', nodes)).toContain('concurrent');
});

it('agrees with reachability in a run with duplicates, delays, losses, pauses and restarts', () => {
  const run = storyRun(
    raft,
    `# (ends 1.2 s)
    with nodes 3, duplication 0.2, loss 0.1, reordering 0.2, c1 put on x every 100 ms
    400 ms duplicate appendEntries
    450 ms delay appendEntries by 100 ms
    500 ms pause n1
    600 ms resume n1, crash n2
    700 ms restart n2, isolate n3
    800 ms heal`,
  );
  const events = stamp(run);
  const records = [...run.records];
  const pasts = new Map<number, ReadonlySet<number>>();
  for (const event of events) {
    const record = records[event.index];
    const received = record?.kind === 'deliver' ? record.message : null;
    const send = records.find(({ sent }) =>
      sent.some(
        ({ from, to, sequence }) =>
          from === received?.from && to === received.to && sequence === received.sequence,
      ),
    );
    const previous = events.findLast(
      ({ node, index }) => node === event.node && index < event.index,
    );
    const past = new Set(
      [send, previous].flatMap((each) =>
        each ? [each.index, ...(pasts.get(each.index) ?? [])] : [],
      ),
    );
    pasts.set(event.index, past);
    const earlier = events.filter((other) => happenedBefore(other, event));
    expect(earlier.map(({ index }) => index)).toEqual([...past].sort((a, b) => a - b));
    expect(event.lamport).toBe(Math.max(0, ...earlier.map(({ lamport }) => lamport)) + 1);
  }
  expect(events.length).toBeGreaterThan(100);
});
