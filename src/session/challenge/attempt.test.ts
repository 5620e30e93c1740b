import { assert, expect, it, vi } from 'vitest';
import { loadChallenge } from '../../course/challenges/library.ts';
import { cardOperations, sendFrom } from '../actions/client-requests.ts';
import { createAttempt } from './attempt.ts';
import { createAttemptView } from './view.ts';

const challenge = await loadChallenge('split-decision');
assert(challenge);

it('refunds an undone move', () => {
  const attempt = createAttempt(challenge, ['partition n1'], vi.fn());
  expect(attempt.play('partition n2')).toBe(false);
  attempt.undo();
  expect(attempt.play('partition n2')).toBe(true);
  expect(attempt.store.getState().moves).toEqual(['partition n2']);
});

it('does not record a win for watching the solution or its protected replay', () => {
  const onMove = vi.fn();
  const attempt = createAttempt(challenge, [], onMove);
  attempt.showSolution();
  attempt.store.getState().moves.forEach(attempt.redo);
  for (const status of ['won', 'lost', 'won']) {
    expect(attempt.store.getState().game.status).toBe(status);
    attempt.toggleProtection();
  }
  expect(onMove).not.toHaveBeenCalled();
});

it('subjects actions on the stage to the rules of the challenge', () => {
  const attempt = createAttempt(challenge, [], vi.fn());
  const view = createAttemptView(attempt, false);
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
  const attempt = createAttempt(challenge, [], vi.fn());
  const view = createAttemptView(attempt, true);
  attempt.play('wait 100 ms');
  view.frame(250);
  expect(view.shownMicros()).toBe(70_000);
  view.frame(250);
  expect(view.store.getState().run?.fingerprint()).toBe(
    attempt.store.getState().game.run.fingerprint(),
  );
});

it('sends the allowed request from a client’s card, as often as it is allowed', async () => {
  const attempt = createAttempt(await loadChallenge('longest-log'), [], vi.fn());
  const view = createAttemptView(attempt, false);
  const [{ named }] = cardOperations(view.playback.theRun());
  for (const client of ['c1', 'c2', 'c2']) sendFrom(view, client, named);
  expect(attempt.store.getState().moves).toEqual(['c2 put x=b to n3']);
});

it('offers a request on a card only while the challenge allows it', async () => {
  const attempt = createAttempt(await loadChallenge('longest-log'), [], vi.fn());
  const view = createAttemptView(attempt, false);
  const writers = () => ['c1', 'c2'].filter((id) => view.allowsRequest(id, 'put'));
  expect(writers()).toEqual(['c2']);
  attempt.play('c2 put x=b to n3');
  expect(writers()).toEqual([]);
  attempt.undo();
  expect(writers()).toEqual(['c2']);
});
