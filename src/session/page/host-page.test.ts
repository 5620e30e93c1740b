import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { pageSession } from '../store.ts';
import { storyNavigation } from '../story/story.ts';
import {
  connectHostPage,
  executeHostPageRequest,
  type HostPageNotification,
  hostPageNotificationsOf,
  parseHostPageRequest,
} from './host-page.ts';

const scenario: Scenario = {
  protocol: 'raft',
  title: 'On a slide',
  seed: 7,
  nodes: 3,
  clients: [],
  script: [],
  untilMicros: 2_000_000,
  captions: [
    {
      atMicros: 0,
      text: 'All are followers.',
      ask: {
        question: 'Who stands first?',
        options: [
          { text: 'n1', reply: '' },
          { text: 'Another', reply: '' },
        ],
        answer: { kind: 'option', option: 1 },
      },
    },
    { atMicros: 1_500_000, text: 'One leads.' },
  ],
};

let told: HostPageNotification[] = [];
let unsubscribe = () => {};

beforeEach(() => {
  told = [];
  unsubscribe = pageSession.store.subscribe((now, before) =>
    told.push(...hostPageNotificationsOf(now, before)),
  );
  pageSession.open(raft, scenario, 0, { isPausePressed: true });
});
afterEach(() => {
  unsubscribe();
  vi.restoreAllMocks();
});

it('reports the opened scenario, the current stop and answers', () => {
  expect(told).toContainEqual({ quorate: 'ready', title: 'On a slide', stops: 2 });
  expect(told).toContainEqual({ quorate: 'stop', stop: 1, text: 'All are followers.', seconds: 0 });
  storyNavigation.answer(1);
  expect(told.at(-1)).toEqual({
    quorate: 'answer',
    question: 'Who stands first?',
    answer: 'Another',
  });
});

it('seeks, plays and pauses on request', () => {
  executeHostPageRequest({ quorate: 'go', seconds: 1.5 });
  expect(pageSession.store.getState().run?.nowMicros).toBe(1_500_000);
  expect(told.at(-1)).toEqual({ quorate: 'stop', stop: 2, text: 'One leads.', seconds: 1.5 });
  executeHostPageRequest({ quorate: 'play' });
  expect(pageSession.store.getState().mode).toBe('playing');
  executeHostPageRequest({ quorate: 'pause' });
  expect(pageSession.store.getState().mode).toBe('paused');
});

it('clamps a time past the end', () => {
  executeHostPageRequest({ quorate: 'go', seconds: 1e9 });
  expect(pageSession.store.getState().run?.nowMicros).toBe(2_000_000);
});

it('reveal.js plays it when its slide is shown, and pauses it when it is left', () => {
  expect(parseHostPageRequest('slide:start')).toEqual({ quorate: 'play' });
  expect(parseHostPageRequest('slide:stop')).toEqual({ quorate: 'pause' });
});

it.each([
  null,
  7,
  'play',
  {},
  { quorate: 'constructor' },
  { quorate: 'go' },
  { quorate: 'go', seconds: '2' },
  { quorate: 'go', seconds: -1 },
  { quorate: 'go', seconds: Number.NaN },
])('ignores unrelated messages: %j', (message) => {
  expect(parseHostPageRequest(message)).toBeNull();
});

it('plays once a run opens if its slide was shown earlier', async () => {
  vi.stubGlobal('window', { addEventListener: vi.fn(), removeEventListener: vi.fn() });
  pageSession.store.setState({ run: null });
  // Only the host page's `postMessage` is used.
  const outside = { postMessage: vi.fn() } as unknown as Window;
  const stop = connectHostPage(outside, [{ source: outside, data: 'slide:start' }]);
  pageSession.open(raft, scenario, 0, { isPausePressed: true });
  await Promise.resolve();
  expect(pageSession.store.getState().mode).toBe('playing');
  stop();
  vi.unstubAllGlobals();
});

it('lets a deck’s remote set the pace, and turns the slide at either end of a story', () => {
  const listen = vi.fn();
  vi.stubGlobal('window', { addEventListener: listen, removeEventListener: vi.fn() });
  vi.stubGlobal('document', { hasFocus: () => false });
  const postMessage = vi.fn();
  const outside = { postMessage } as unknown as Window;
  const stop = connectHostPage(outside);
  const send = (data: unknown) => listen.mock.calls[0][1]({ source: outside, data });
  send('remote:offer');
  send('slide:start');
  expect(pageSession.store.getState().mode).toBe('paused');
  send('remote:back');
  expect(postMessage).toHaveBeenLastCalledWith('{"method":"prev"}', '*');
  send({ quorate: 'go', seconds: 2 });
  expect(postMessage).toHaveBeenLastCalledWith({ quorate: 'end' }, '*');
  send('remote:next');
  expect(postMessage).toHaveBeenLastCalledWith('{"method":"next"}', '*');
  // Embed code that is already in a deck sends this from the speaker view.
  vi.stubGlobal('location', { hash: '#/raft/figure-8?t=2' });
  send('remote:where');
  expect(postMessage).toHaveBeenLastCalledWith({ remoteHash: '#/raft/figure-8?t=2' }, '*');
  stop();
  vi.unstubAllGlobals();
});
