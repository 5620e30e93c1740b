import { beforeAll, expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { twoPhaseCommit } from '../../protocols/two-phase-commit/index.ts';
import { routeNewClient } from '../../session/actions/request-routing.ts';
import {
  createRegressionRandomPicker,
  serversWithStatus,
} from '../../session/testing/hasty-run.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { dropOutgoingMessages } from '../cluster/broadcast.ts';
import { nextDefaultWrite } from '../cluster/next-operation.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { listScriptActions } from '../moments/actions.ts';
import { listWhatHappened } from '../news/history.ts';
import { listRunStops } from '../stops/stops.ts';
import { listActionsWithResults } from './rows.ts';

beforeAll(() => loadNarrator(twoPhaseCommit));

const start = (clients = []) => {
  const { scenario } = freePlayOf(twoPhaseCommit);
  const run = Run.start(twoPhaseCommit, {
    ...scenario,
    clients: [...scenario.clients, ...clients],
  });
  run.advanceTo(1_000);
  return run;
};

const take = (run, actions) => {
  for (const action of actions) run.intervene(action);
  run.advanceTo(run.nowMicros);
};

const write = (run, client = 'c1') => ({
  kind: 'operation',
  client,
  operation: nextDefaultWrite(run),
});

const historyOf = (run) =>
  listWhatHappened(run, []).filter(({ type }) => !type.includes('election'));

/** Each returns the entries of one gesture, or none if it does not apply. */
const GESTURES = {
  request: (run) => [write(run)],
  requests: (run) => [write(run), write(run)],
  newClient(run, pick) {
    const client = `c${run.scenario.clients.length}`;
    const [to] = serversWithStatus(run, 'up');
    if (!to || run.operations.some((each) => each.client === client)) return [];
    // The page plans the cuts before the client exists.
    const { clients } = run.scenario;
    const without = Run.start(run.protocol, { ...run.scenario, clients: clients.slice(0, -1) });
    without.advanceTo(run.nowMicros);
    const { before } = routeNewClient(without, pick(serversWithStatus(run, 'up')));
    return [...before, write(run, client)];
  },
  crash: (run, pick) =>
    serversWithStatus(run, 'up')
      .slice(pick([-1, -2]))
      .flatMap((node) => ({ kind: 'kill', node })),
  interrupt: (run) =>
    serversWithStatus(run, 'up').includes('n1')
      ? [...dropOutgoingMessages(run.world, 'n1', ['n2']), { kind: 'kill', node: 'n1' }]
      : [],
  restart: (run) => serversWithStatus(run, 'down').map((node) => ({ kind: 'restart', node })),
  cut: (run) =>
    run.world.cutLinks().length > 0
      ? []
      : [
          { kind: 'cut', from: 'n2', to: 'n3' },
          { kind: 'cut', from: 'n3', to: 'n2' },
        ],
  partition: (run, pick) => {
    const side = pick(['n2', 'n3']);
    const rest = ['c1', 'n1', 'n2', 'n3', 'n4'].filter((id) => id !== side);
    return run.world.cutLinks().length > 0 ? [] : [{ kind: 'partition', groups: [[side], rest] }];
  },
  heal: (run) => (run.world.cutLinks().length > 0 ? [{ kind: 'heal' }] : []),
  delay: (run) =>
    run.world
      .messages()
      .slice(0, 2)
      .map((sent) => ({ kind: 'delay', message: messageIdOf(sent), byMicros: 100_000 })),
};

/** Takes random gestures, half of them at the instant of the one before, and returns the run and what was done. */
const playGestures = (seed) => {
  const pick = createRegressionRandomPicker(`${seed} gestures`);
  const run = start([{ byHand: true }]);
  const done = [];
  while (done.length < 8) {
    const entries = GESTURES[pick(Object.keys(GESTURES))](run, pick);
    const kind = entries.at(-1)?.kind;
    if (kind === undefined) continue;
    const requests = entries.filter((each) => each.kind === 'operation').length;
    const previous = done.at(-1);
    if (previous?.kind === kind && previous.atMicros === run.nowMicros)
      previous.requests += requests;
    else done.push({ kind, requests, atMicros: run.nowMicros });
    take(run, entries);
    run.advanceTo(run.nowMicros + pick([0, 0, 12_000, 40_000]));
  }
  return { run, done };
};

it('finds the same gestures in the band, the history and a pair', () => {
  for (let seed = 1; seed <= 60; seed++) {
    const { done, run } = playGestures(seed);
    const band = listScriptActions(run.protocol, run.scenario);
    expect(
      band.map(({ atMicros, entries }) => [atMicros, entries.at(-1).intervention.kind]),
      `band, seed ${seed}`,
    ).toEqual(done.map(({ atMicros, kind }) => [atMicros, kind]));
    expect(
      historyOf(run).map(({ beganAtMicros }) => beganAtMicros),
      `history, seed ${seed}`,
    ).toEqual(done.flatMap(({ atMicros, requests }) => (requests ? [] : atMicros)));
    expect(
      listActionsWithResults(run).map(({ action, atMicros }) => [atMicros, action.kind]),
      `pair, seed ${seed}`,
    ).toEqual(
      done.flatMap(({ atMicros, kind, requests }) => Array(requests || 1).fill([atMicros, kind])),
    );
  }
});

it('names both servers of a simultaneous crash in one row of a pair', () => {
  const run = start();
  take(run, [
    { kind: 'kill', node: 'n2' },
    { kind: 'kill', node: 'n3' },
  ]);
  expect(listActionsWithResults(run)).toMatchObject([
    { title: 'n2 and n3 crash', targets: { servers: ['n2', 'n3'] } },
  ]);
});

/** Returns a run in which the coordinator's PREPARE messages are in flight. */
const startPreparing = () => {
  const run = start();
  take(run, [write(run)]);
  while (dropOutgoingMessages(run.world, 'n1', []).length === 0)
    run.advanceTo(run.nowMicros + 1_000);
  return run;
};

it('tells the drops of an interrupted broadcast in the row of their crash', () => {
  const run = startPreparing();
  take(run, GESTURES.interrupt(run));
  const [row, ...others] = historyOf(run);
  expect(others).toEqual([]);
  expect(row.title).toBe('n1 crashed');
  expect(row.detail).toMatch(/PREPARE.* to n3 .*dropped/);
});

it.each([
  [2, { kind: 'delay', byMicros: 100_000 }, 'is delayed by 200 ms'],
  [4, { kind: 'delay', byMicros: 100_000 }, 'is delayed by 400 ms'],
  [2, { kind: 'duplicate' }, 'is duplicated twice'],
  [5, { kind: 'duplicate' }, 'is duplicated 5 times'],
])('tells %i presses of %o once in the caption, its row and a pair', (count, action, words) => {
  const run = startPreparing();
  take(run, Array(count).fill({ ...action, message: messageIdOf(run.world.messages()[0]) }));
  const caption = listRunStops(run).findLast(({ type }) => type === 'action').text;
  for (const text of [caption, historyOf(run)[0].title, listActionsWithResults(run).at(-1).title])
    expect(text.replace(/\s/g, ' ')).toMatch(new RegExp(`^[^.]* from n1 to n\\d ${words}\\.?$`));
});
