import { expect, it } from 'vitest';
import {
  advanceCaptionQueue,
  captionReadingMillisOf,
  forgetResolvedConflicts,
  queuedCaptionReadingMillisOf,
  startCaptionQueue,
} from './caption-queue.ts';

const result = (text, gravity = 0) => ({ text, gravity, stop: {} });
const action = (text) => ({ text, gravity: 0, stop: { action: {} } });
const advance = (ticker, arrived, millis) =>
  advanceCaptionQueue(ticker, arrived, millis, () => true);
const textOf = ({ shown }) => shown.playCaption.text;
const READ = captionReadingMillisOf(result('first'));
const first = startCaptionQueue(result('first'));

it('keeps a caption until it has been read, and then tells the gravest result and what followed it', () => {
  const waiting = advance(first, [result('old'), result('grave', 4), result('new')], READ - 1);
  expect(textOf(waiting)).toBe('first');
  const second = advance(waiting, [], 1);
  expect(textOf(second)).toBe('grave');
  const third = advance(second, [], READ);
  expect([textOf(third), third.waiting]).toEqual(['new', []]);
});

it('tells the steps of an election in order, and counts them as unread', () => {
  const steps = ['asks', 'votes'].map((text) => ({ ...result(text, 1), step: 'election' }));
  const waiting = advance(first, steps, 500);
  expect(queuedCaptionReadingMillisOf(waiting)).toBe(3 * READ - 500);
  const second = advance(waiting, [], READ);
  expect([textOf(second), textOf(advance(second, [], READ))]).toEqual(['asks', 'votes']);
});

it('answers an action at once, and keeps only the grave results from before it', () => {
  const acted = advance(first, [result('grave', 4), result('plain'), action('crash')], 0);
  expect(textOf(acted)).toBe('crash');
  expect(acted.waiting.map(({ playCaption }) => playCaption.text)).toEqual(['grave']);
});

it('replaces a caption that has become false, and skips a false result', () => {
  const arrived = [result('true'), result('false', 4)];
  expect(textOf(advanceCaptionQueue(first, arrived, 1, ({ text }) => text === 'true'))).toBe(
    'true',
  );
});

const ending = { ...result('ending'), stop: { ending: {}, event: 9 } };

it('leaves out an ending that adds nothing to its reply only if the reply is shown', () => {
  const reply = { ...result('reply'), topics: ['reply'] };
  const echo = { ...ending, echoes: 'reply' };
  expect(textOf(advance(advance(first, [reply], READ), [echo], READ))).toBe('reply');
  expect(textOf(advance(first, [reply, echo], READ))).toBe('ending');
});

it('returns to a grave ending after later news, unless other traffic has gone on', () => {
  const ended = advance(first, [{ ...ending, gravity: 4, hasLastWord: true }], READ);
  const restAfter = (news) => textOf(advance(advance(ended, [news], READ), [], READ));
  expect(restAfter(result('election'))).toBe('ending');
  expect(restAfter({ ...result('traffic'), request: { invokedByEvent: 10 } })).toBe('traffic');
});

it('tells a conflict once while it lasts, and again if it returns', () => {
  const conflicts = [{ ...result('conflict', 1), topics: ['x'] }];
  const next = (ticker) =>
    advanceCaptionQueue(ticker, [result('reply')], READ, () => true, conflicts);
  const told = next(first);
  expect(
    [told, next(told), next(forgetResolvedConflicts(told, conflicts, []))].map(textOf),
  ).toEqual(['conflict', 'reply', 'conflict']);
});

it('replaces a request with its own result at once, but not with another’s', () => {
  const request = { client: 'c1', operation: { kind: 'get', key: 'x' }, invokedByEvent: 6 };
  const stop = { event: 5, action: { intervention: { kind: 'operation', ...request } } };
  const asked = startCaptionQueue({ text: 'asks', gravity: 0, stop });
  const reply = (client) => [{ ...result('reads'), request: { ...request, client } }];
  expect(textOf(advance(asked, reply('c1'), 1))).toBe('reads');
  expect(textOf(advance(asked, reply('c2'), 1))).toBe('asks');
});

it('lets no graver result overtake the step that explains it, however long they wait', () => {
  const steps = ['steps down', 'catches up'].map((text) => ({
    ...result(text, 1),
    step: 'ordinary',
  }));
  const second = advance(first, [steps[0], result('discards', 3), steps[1]], READ);
  const third = advance(second, [], READ);
  expect([second, third, advance(third, [], 60_000)].map(textOf)).toEqual([
    'steps down',
    'discards',
    'catches up',
  ]);
});
