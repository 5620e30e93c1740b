import { expect, it, vi } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { runToCompletion } from '../lookahead/task.ts';
import { judgeRequestResult } from '../model/result.ts';
import { changeSetup } from '../setup/setup.ts';
import { findWriteLossEvents } from './live-news.ts';
import { inheritResultChanges, recordResultChanges, requestResultsOf } from './result-history.ts';

const write = (key, value) => ({
  kind: 'operation',
  client: 'c1',
  operation: { kind: 'put', key, value },
});

/** Four in ten actions are faults or repairs of n3. */
const actionAt = (step) =>
  ({
    1: { kind: 'operation', client: 'c1', operation: { kind: 'get', key: 'x' } },
    3: { kind: 'kill', node: 'n3' },
    5: { kind: 'restart', node: 'n3' },
    7: { kind: 'partition', groups: [['n3']] },
    9: { kind: 'heal' },
  })[step % 10] ?? write('x', `v${step}`);

const start = async (id, parameters = {}) => {
  const protocol = await loadProtocol(id);
  const { phases } = await loadNarrator(protocol);
  const scenario = changeSetup(protocol, freePlayOf(protocol).scenario, { parameters });
  const run = Run.start(protocol, scenario, { monitors: false });
  run.advanceTo(1_000_000);
  const act = (...actions) => {
    for (const action of actions) run.intervene(action);
    run.advanceTo(run.nowMicros + 100_000);
  };
  return { act, phases, run };
};

it.each(['raft', 'primary-backup', 'dynamo'])(
  'judges about as many requests for an action after 300 as after 100, in %s',
  async (id) => {
    const { act, phases, run } = await start(id);
    let count = 0;
    const counting = {
      ...phases,
      fate: (request, cluster) => {
        count += 1;
        return phases.fate(request, cluster);
      },
    };
    const [, early, , late] = [0, 100, 200, 300].map((first) => {
      count = 0;
      for (let step = first; step < first + 100; step++) act(actionAt(step));
      runToCompletion(recordResultChanges(run, counting, run.eventCount));
      return count;
    });
    expect(early).toBeGreaterThan(100);
    // Judging every earlier request would more than double it.
    expect(late).toBeLessThan(1.5 * early);
  },
);

it.each([
  ['raft', {}],
  ['primary-backup', { acknowledge: 'none' }],
  ['multi-master', {}],
])(
  'judges only the end of a run of %s again after Undo, with the same results',
  async (id, parameters) => {
    const { act, phases, run } = await start(id, parameters);
    for (let step = 0; step < 40; step++) act(actionAt(step));
    const { scenario } = run;
    // These lose writes, which the earlier scenario must not inherit.
    act(...SERVERS.map((node) => ({ kind: 'kill', node, destroys: true })));
    requestResultsOf(run, phases);
    const [heir, fresh] = [true, false].map((inherits) => {
      const undone = Run.start(run.protocol, scenario, { monitors: false });
      if (inherits) inheritResultChanges(undone, run);
      undone.advanceTo(run.nowMicros);
      const fate = vi.fn(phases.fate);
      return {
        results: requestResultsOf(undone, { ...phases, fate }),
        count: fate.mock.calls.length,
      };
    });
    expect(heir.results).toEqual(fresh.results);
    expect(heir.count).toBeLessThan(fresh.count / 5);
  },
);

const SERVERS = ['n1', 'n2', 'n3'];

it.each([
  ['destroys every disk', 'primary-backup', {}, { destroys: true }],
  ['clears every memory', 'primary-backup', { inMemory: true }, {}],
  ['destroys every disk', 'multi-master', {}, { destroys: true }],
])(
  'reports an old write after 300 actions, when a fault %s in %s',
  async (_, id, parameters, how) => {
    const { act, phases, run } = await start(id, parameters);
    // Only a write in the middle of its group tests the sample.
    for (const key of ['first', 'old', 'last']) act(write(key, 'kept'));
    for (let step = 0; step < 300; step++) act(actionAt(step));
    const statusOf = () =>
      judgeRequestResult(requestResultsOf(run, phases).get('c1#2').fate.result).status;
    expect(statusOf()).toBe('applied');
    const { eventCount } = run;
    act(...SERVERS.map((node) => ({ kind: 'kill', node, ...how })));
    if (!how.destroys) act(...SERVERS.map((node) => ({ kind: 'restart', node })));
    expect(statusOf()).toBe('lost');
    const told = findWriteLossEvents(run, phases, eventCount).flatMap(({ fates }) => fates);
    expect(told.map(({ request }) => request.id)).toContain('c1#2');
  },
);
