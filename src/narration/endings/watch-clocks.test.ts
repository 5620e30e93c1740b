import { expect, it, vi } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { raft } from '../../protocols/raft/index.ts';
import { Run } from '../../sim/run/run.ts';
import { clusterViewOfLookahead } from '../lookahead/lookahead.ts';
import { withClockReadListener } from './watch-clocks.ts';

it.each([
  ['the time', true, ({ world }) => world.nowMicros],
  ['a node’s clock', true, ({ world }) => world.node('n1').localMicros],
  ['a running server’s clock', true, ({ running }) => running[0].localMicros],
  ['states and links', false, ({ servers, world }) => [servers[0].status, world.cutLinks()]],
])('reports whether reading %s depends on time: %s', (_, depends, read) => {
  const run = Run.start(raft, freePlayOf(raft).scenario);
  run.advanceTo(1_000);
  const cluster = clusterViewOfLookahead({ world: run.world, notes: [], requests: [] }, []);
  const onRead = vi.fn();
  expect(read(withClockReadListener(cluster, onRead))).toEqual(read(cluster));
  expect(onRead.mock.calls.length > 0).toBe(depends);
});
