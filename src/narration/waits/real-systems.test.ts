import { describe, expect, it } from 'vitest';
import { AROUND_THE_WORLD } from '../../protocols/families/stores/distances.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../../scenario/real-systems.ts';
import { generateRandomPlacement } from '../../session/testing/draw-placement.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { regionsFor } from '../../sim/scenario/world-regions.ts';
import { changeSetupWithRegions } from '../setup.ts';
import { traceRequestWait } from './trace-wait.ts';

/** The timers that a request waits for in the real system too. */
const REAL_TIMERS = { spanner: ['commitWait'] };

const put = (value: string) => ({ kind: 'put', key: 'x', value });
const get = { kind: 'get', key: 'x' };

/** Each group is sent at once, to a cluster at rest. A client sends its own requests one after another. */
const GROUPS = [
  [['c1', put('1')]],
  [['c2', get]],
  [
    ['c2', put('2')],
    ['c2', put('3')],
    ['c2', get],
  ],
  [
    ['c1', put('4')],
    ['c2', { ...put('5'), key: 'y' }],
  ],
];

const waitsOf = (protocol, setup) => {
  const run = Run.start(protocol, setup, { monitors: false });
  run.advanceTo(seconds(8));
  for (const group of GROUPS) {
    for (const [client, operation] of group)
      run.intervene({ kind: 'operation', client, operation });
    run.advanceTo(run.nowMicros + 3_013_000);
  }
  return run.operations.map(({ id }) => traceRequestWait(run, id));
};

const timersIn = (waits) => [
  ...new Set(
    waits.flatMap(({ origin, steps }) => [origin, ...steps].flatMap((each) => each?.timer ?? [])),
  ),
];

const aroundTheWorld = (protocol, id, changes = {}) => {
  const setup = systemSetupOf(protocol, id);
  const parameters = { ...setup.parameters, ...changes };
  const regions = regionsFor(AROUND_THE_WORLD);
  return changeSetupWithRegions(protocol, setup, { nodes: 5, parameters, regions });
};

describe.each(REAL_SYSTEMS)('a healthy $name', ({ id, protocol: protocolId }) => {
  it.each([0, 1, 2, 3])(
    'waits for no timer that the real one lacks, in placement %i',
    async (seed) => {
      const protocol = await loadProtocol(protocolId);
      const setup = systemSetupOf(protocol, id);
      const waits = waitsOf(
        protocol,
        seed === 0 ? setup : generateRandomPlacement(protocol, seed, setup),
      );
      expect(waits.map(({ request }) => request.outcome)).toEqual(GROUPS.flat().map(() => 'ok'));
      expect(timersIn(waits).filter((timer) => !REAL_TIMERS[id]?.includes(timer))).toEqual([]);
    },
  );
});

it.each([
  ['raft', 'etcd', { announceCommits: false }, 'heartbeatDue'],
  ['primary-backup', 'kafka', { fetchMode: 'poll' }, 'pullDue'],
  ['primary-backup', 'mongodb', { fetchMode: 'poll' }, 'pullDue'],
])('finds the timer of %s as %s with %o', async (protocolId, id, changes, timer) => {
  const protocol = await loadProtocol(protocolId);
  expect(timersIn(waitsOf(protocol, aroundTheWorld(protocol, id, changes)))).toEqual([timer]);
});

it('holds a second write until the next long poll, but streams it at once', async () => {
  const protocol = await loadProtocol('primary-backup');
  const [longPoll, stream] = ['longPoll', 'stream'].map((fetchMode) =>
    waitsOf(protocol, aroundTheWorld(protocol, 'mongodb', { acknowledge: 'all', fetchMode })).at(
      -1,
    ),
  );
  expect(longPoll.origin?.request?.client).toBe('c1');
  expect(stream.origin).toBeNull();
  expect(stream.micros).toBeLessThan(longPoll.micros);
});
