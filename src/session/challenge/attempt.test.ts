import { assert, expect, it, vi } from 'vitest';
import { loadChallenge } from '../../course/challenges/library.ts';
import { captionOfStop, loadNarrator, stopsAroundPosition } from '../../narration/index.ts';
import { clientCardOperations, sendFromClient } from '../actions/client-requests.ts';
import { createChallengeAttempt } from './attempt.ts';
import { captionSince } from './caption.ts';
import { createAttemptSession } from './view.ts';

const challenge = await loadChallenge('split-decision');
assert(challenge);

it('refunds an undone move', () => {
  const attempt = createChallengeAttempt(challenge, ['partition n1'], vi.fn());
  expect(attempt.play('partition n2')).toBe(false);
  attempt.undo();
  expect(attempt.play('partition n2')).toBe(true);
  expect(attempt.store.getState().moves).toEqual(['partition n2']);
});

it('does not record a win for watching the solution or its protected replay', () => {
  const onMove = vi.fn();
  const attempt = createChallengeAttempt(challenge, [], onMove);
  attempt.showSolution();
  attempt.store.getState().moves.forEach(attempt.redo);
  for (const status of ['won', 'lost', 'won']) {
    expect(attempt.store.getState().game.status).toBe(status);
    attempt.toggleProtection();
  }
  expect(onMove).not.toHaveBeenCalled();
});

it('subjects actions on the stage to the rules of the challenge', () => {
  const attempt = createChallengeAttempt(challenge, [], vi.fn());
  const view = createAttemptSession(attempt, false);
  expect(view.intervene({ kind: 'kill', node: 'n1' })).toBe(false);
  expect(
    view.intervene({
      kind: 'partition',
      groups: [
        ['n1', 'c1'],
        ['n2', 'n3'],
      ],
    }),
  ).toBe(true);
  expect(view.store.getState().run?.world.isCut('n1', 'n2')).toBe(true);
});

it('animates to the judged position', () => {
  const attempt = createChallengeAttempt(challenge, [], vi.fn());
  const view = createAttemptSession(attempt, true);
  attempt.play('wait 100 ms');
  view.frame(250);
  expect(view.shownMicros()).toBe(70_000);
  view.frame(250);
  expect(view.store.getState().run?.fingerprint()).toBe(
    attempt.store.getState().game.run.fingerprint(),
  );
});

it('sends the allowed request from a client’s card, as often as it is allowed', async () => {
  const attempt = createChallengeAttempt(await loadChallenge('longest-log'), [], vi.fn());
  const view = createAttemptSession(attempt, false);
  const [{ named }] = clientCardOperations(view.playback.theRun());
  for (const client of ['c1', 'c2', 'c2']) sendFromClient(view, client, named);
  expect(attempt.store.getState().moves).toEqual(['c2 put x=b to n3']);
});

it('offers a request on a card only while the challenge allows it', async () => {
  const attempt = createChallengeAttempt(await loadChallenge('longest-log'), [], vi.fn());
  const view = createAttemptSession(attempt, false);
  const writers = () => ['c1', 'c2'].filter((id) => view.limits.allowsRequest(id, 'put'));
  expect(writers()).toEqual(['c2']);
  attempt.play('c2 put x=b to n3');
  expect(writers()).toEqual([]);
  attempt.undo();
  expect(writers()).toEqual(['c2']);
});

const open = async (id, moves = []) => {
  const loaded = await loadChallenge(id);
  await loadNarrator(loaded.protocol);
  const attempt = createChallengeAttempt(loaded, moves, vi.fn());
  return { get: attempt.store.getState, view: createAttemptSession(attempt, false) };
};

const playFrames = (view, count = 20_000) => {
  view.toggle();
  for (let frame = 0; frame < count && view.store.getState().mode === 'playing'; frame++)
    view.frame(100);
};

/** Presses Play after each pause, for as long as moves can be made. */
const playOn = (view) => {
  for (let left = 10; left > 0 && view.canMove(); left--) playFrames(view);
};

it.each([
  ['stale-read', [], ['partition n1', 'c1 put x=2 to n2', 'c2 get x to n1']],
  ['expired-lease', Array(5).fill('step'), ['pause n3', 'resume n3']],
  ['dirty-chain-read', ['c1 put x=2 to n1', 'step'], ['c2 get x to n1', 'c2 get x to n3']],
])('pauses Play in time for each next move of %s', async (id, opening, moves) => {
  const { get, view } = await open(id, opening);
  for (const move of moves) {
    expect(view.move(move)).toBe(true);
    playFrames(view);
  }
  expect(get().game.status).toBe('won');
});

it('ticks a condition when Play reaches it, before the game has caught up', async () => {
  const { get, view } = await open('lost-write', ['crash n3']);
  const ticks = new Set();
  for (view.toggle(); view.store.getState().mode === 'playing'; view.frame(100))
    if (get().reached) ticks.add(`${get().reached[0].isMet} ${get().game.conditions[0].isMet}`);
  expect([...ticks]).toEqual(['true false']);
  expect(get().reached).toBeUndefined();
});

it('uses only the clients that the script, the goal or a move names', async () => {
  const usedIn = async (id) => ['c1', 'c2', 'c3'].filter((await open(id)).view.limits.usesClient);
  expect(await usedIn('sloppy-quorum')).toEqual(['c1', 'c2']);
  expect(await usedIn('new-then-old')).toEqual(['c1', 'c2', 'c3']);
  expect(await usedIn('two-leaders')).toEqual([]);
});

it('shows each caption of Play for long enough to read', async () => {
  const { view } = await open('stale-read', ['partition n1']);
  const shownMillis = new Map();
  for (view.toggle(); view.store.getState().mode === 'playing'; view.frame(100)) {
    const caption = view.caption();
    shownMillis.set(caption, (shownMillis.get(caption) ?? 0) + 100);
  }
  expect(shownMillis.size).toBeGreaterThan(3);
  expect(shownMillis.delete(view.caption()), 'the last caption stays').toBe(true);
  for (const [caption, millis] of shownMillis)
    expect(millis / caption.split(' ').length, caption).toBeGreaterThanOrEqual(200);
});

it('records Play as one wait, which ends at the moment shown', async () => {
  const { get, view } = await open('lost-write');
  playFrames(view, 7);
  view.toggle();
  expect(get().moves).toEqual([expect.stringMatching(/^wait /)]);
  expect(get().game.run.fingerprint()).toBe(view.playback.theRun().fingerprint());
  expect(get().game.run.nowMicros).toBe(view.playback.theRun().nowMicros);
});

it('goes on playing after a move, which it makes at the moment shown', async () => {
  const { get, view } = await open('lost-write');
  playFrames(view, 7);
  view.intervene({ kind: 'kill', node: 'n2' });
  expect(get().moves).toEqual([expect.stringMatching(/^wait /), 'crash n2']);
  expect(view.store.getState().mode).toBe('playing');
});

it('stops Play at the goal, and at the deadline', async () => {
  const winner = await open('lost-write', ['step', 'step', 'crash n1']);
  playOn(winner.view);
  expect(winner.get().game.status).toBe('won');
  expect(winner.get().game.run.nowMicros).toBeLessThan(6_000_000);
  const idle = await open('blocked-commit');
  playOn(idle.view);
  expect(idle.get().game.run.nowMicros).toBe(2_000_000);
  idle.view.next();
  expect(idle.get().game.status).toBe('lost');
});

it('neither plays nor steps while messages are held', async () => {
  const { get, view } = await open('two-leaders');
  view.toggle();
  view.next();
  expect(view.store.getState().mode).toBe('paused');
  expect(get()).toMatchObject({ moves: [], error: expect.stringContaining('held') });
});

it('seeks only into the past, where a move replaces the later ones', async () => {
  const { get, view } = await open('lost-write', ['wait 100 ms', 'crash n2', 'wait 1 s']);
  view.seekTo(5_000_000);
  expect(view.playback.theRun().nowMicros).toBe(get().game.run.nowMicros);
  view.seekTo(150_000);
  expect(view.remaining(0)).toBe(1);
  view.intervene({ kind: 'kill', node: 'n1' });
  expect(get().moves).toEqual(['wait 50 ms', 'crash n1']);
});

it('offers only the allowed moves in a server’s menu', async () => {
  const { view } = await open('stale-read');
  expect(view.limits.actionsAt('n1').map(({ label }) => label)).toEqual([
    'Isolate n1',
    'c1 → n1: put x=2',
    'c2 → n1: get x',
  ]);
});

it('keeps the ending out of the caption while moves can still be made', async () => {
  const { view } = await open('lost-write', ['wait 5 s']);
  const run = view.playback.theRun();
  const ending = stopsAroundPosition(run).findLast((stop) => stop.ending);
  expect(captionSince(run, 0, false)).not.toBe(captionOfStop(ending, run));
  expect(captionSince(run, 0, true)).toBe(captionOfStop(ending, run));
});

it('ends a win on the violation that the player was after', async () => {
  const { view } = await open('attack-alone', [...Array(4).fill('step'), 'drop n2>n1#2', 'finish']);
  expect(captionSince(view.playback.theRun(), 0, true)).toMatch(/^n2 attacks alone/);
});
