import { describe, expect, it, vi } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import { Run } from '../../sim/run/run.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { runToCompletion } from '../lookahead/task.ts';
import { judgeRequestResult } from '../model/result.ts';
import { changeSetup } from '../setup/setup.ts';
import { findWriteLossEvents } from './live-news.ts';
import { MAX_REJUDGED_REQUESTS, SampledRequestJudge } from './request-sample.ts';
import { recordResultChanges, requestResultsOf } from './result-history.ts';

const STORES = [
  ['raft', {}],
  ['raft', { snapshots: true }],
  ['primary-backup', { acknowledge: 'none' }],
  ['primary-backup', { inMemory: true }],
  ['dynamo', { versions: 'lww', R: 1, W: 1 }],
  ['multi-master', {}],
  ['chain-replication', {}],
];
const SEEDS = [1, 2];
const REQUESTS = MAX_REJUDGED_REQUESTS + 40;
const WAITS_MICROS = [2_000, 80_000, 120_000, 120_000, 150_000];

const drawFault = ({ world }, servers, choose) => {
  const down = servers.filter((id) => world.node(id).status === 'down');
  if (down.length > 0) return down.map((node) => ({ kind: 'restart', node }));
  if (world.cutLinks().length > 0) return [{ kind: 'heal' }];
  const node = choose([servers[0], ...servers]);
  return choose([
    [{ kind: 'kill', node }],
    [{ kind: 'partition', groups: [[node, 'c1']] }],
    [{ kind: 'partition', groups: [[servers[0], 'c1']] }],
    servers.map((each) => ({ kind: 'kill', node: each })),
  ]);
};

/** Plays a random run and reads its results after each action, so that every request is followed while it is recent. */
const play = (protocol, phases, parameters, seed) => {
  let draws = 0;
  const choose = (items) =>
    pick(draw(streamKey(seed, protocol.id + Object.keys(parameters)), draws++), items);
  const { scenario } = freePlayOf(protocol);
  const run = Run.start(protocol, changeSetup(protocol, { ...scenario, seed }, { parameters }), {
    monitors: false,
  });
  run.advanceTo(1_000_000);
  const servers = run.world.nodeIds.filter(isServerId);
  const clients = run.world.nodeIds.filter((id) => !isServerId(id));
  const act = (actions, waitMicros) => {
    for (const action of actions) run.intervene(action);
    run.advanceTo(run.nowMicros + waitMicros);
    runToCompletion(recordResultChanges(run, phases, run.eventCount));
  };
  const firstFault = choose([8, 16, 24]);
  for (let step = 0; step < REQUESTS; step++) {
    const key = step < 4 ? `old${step}` : choose(['x', 'x', 'y']);
    const write = { kind: 'put', key, value: `v${step}` };
    const operation = step < 4 ? write : choose([write, write, write, { kind: 'get', key }]);
    act([{ kind: 'operation', client: choose(clients), operation }], choose(WAITS_MICROS));
    if (step === firstFault || step === firstFault + 3)
      act(drawFault(run, servers, choose), 900_000);
  }
  // These reach writes that are no longer recent.
  for (let step = 0; step < 2; step++) act(drawFault(run, servers, choose), 900_000);
  const spared = choose([0, 1]);
  act(
    servers.slice(spared).map((node) => ({ kind: 'kill', node, destroys: true })),
    100_000,
  );
  return run;
};

/** Returns each request's judgement and the damage that it has suffered, and the whole result of one that has a row. */
const summarise = (run, phases) => ({
  results: [...requestResultsOf(run, phases)].map(([id, { changes, fate }], index, all) => ({
    id,
    reply: fate.result.reply,
    judgement: judgeRequestResult(fate.result),
    result:
      (index >= all.length - MAX_REJUDGED_REQUESTS ||
        judgeRequestResult(fate.result).harm !== null) &&
      fate.result,
    damage: changes.flatMap(({ event, fate: { result } }) =>
      judgeRequestResult(result).harm === 'damage'
        ? `${event} ${judgeRequestResult(result).status}`
        : [],
    ),
  })),
  losses: findWriteLossEvents(run, phases, 0).map(({ stop }) => `${stop.event} ${stop.text}`),
});

const countChanges = (run, phases) =>
  [...runToCompletion(recordResultChanges(run, phases, run.eventCount)).values()].flat().length;

describe.each(STORES)('a long run of %s with %j', (id, parameters) => {
  it.each(SEEDS)(
    'has the same results opened at its end as followed throughout, and without a sample: seed %i',
    async (seed) => {
      const protocol = await loadProtocol(id);
      const { phases } = await loadNarrator(protocol);
      const played = play(protocol, phases, parameters, seed);
      const opened = Run.start(protocol, played.scenario, { monitors: false });
      opened.advanceTo(played.nowMicros);
      expect(summarise(opened, phases)).toEqual(summarise(played, phases));
      expect(countChanges(opened, phases)).toBeLessThan(countChanges(played, phases));
      const unsampled = vi
        .spyOn(SampledRequestJudge.prototype, 'judge')
        .mockImplementation((requests, judgeTogether) => judgeTogether(requests));
      const reference = Run.start(protocol, played.scenario, { monitors: false });
      reference.advanceTo(played.nowMicros);
      const expected = summarise(reference, phases);
      unsampled.mockRestore();
      expect(summarise(opened, phases)).toEqual(expected);
      for (const share of [0.3, 0.5]) {
        for (const run of [played, opened]) run.seekToEvent(Math.floor(share * run.eventCount));
        expect(summarise(opened, phases)).toEqual(summarise(played, phases));
      }
    },
  );
});
