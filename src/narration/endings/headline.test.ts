import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { sendDefaultWrite } from '../../session/actions/instant-requests.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { requestRowsOf, serverChipStateOf } from '../../session/view/request-rows.ts';
import { MAX_HEADLINE_CHARACTERS } from '../model/stop.ts';
import { headlineOf, sentencesOmittedFromHeadline } from './headline.ts';

const endingWith = (...claims) => ({
  type: 'ending',
  text: claims.map(({ text }) => text).join(' '),
  ending: { claims, allClaims: claims, recurring: [] },
});
const fate = (invokedByEvent, harm, text) => ({
  source: 'fate',
  request: { invokedByEvent },
  harm,
  text,
});

it('leads with damage and its reason, and leaves out what does not fit', () => {
  const good = `x=2 is ${'very '.repeat(30)}safe.`;
  const stop = endingWith(fate(2, null, good), fate(1, 'damage', 'x=1 is lost.'), {
    source: 'condition',
    harm: 'blocked',
    text: 'There is no quorum.',
  });
  expect(headlineOf(stop)).toBe('x=1 is lost. There is no quorum.');
  expect(sentencesOmittedFromHeadline(stop)).toEqual([good]);
});

it('tells only the latest of two writes that have succeeded alike', () => {
  const write = (index) => ({
    ...fate(index, null, `x=${index} is committed.`),
    result: { value: null, reply: 'ok' },
  });
  expect(headlineOf(endingWith(write(1), write(2)))).toBe('x=2 is committed.');
});

it.each([
  ['c1#1', 'x=1 was discarded.'],
  ['c2#1', 'n3 discards a write. x=1 was discarded.'],
])('tells a step that discards %s only if no fate does', (id, headline) => {
  const stop = endingWith({
    ...fate(1, null, 'x=1 was discarded.'),
    request: { id: 'c1#1' },
    result: { effect: 'discarded' },
  });
  const evidence = { kind: 'discarded', writes: [{ id }] };
  const lastStep = { text: 'n3 discards a write.', claim: { evidence } };
  expect(headlineOf({ ...stop, lastStep })).toBe(headline);
});

it('tells a discarded write before a later request that succeeded', () => {
  const discarded = { ...fate(1, null, 'x=1 was discarded.'), result: { effect: 'discarded' } };
  expect(headlineOf(endingWith(discarded, fate(2, null, 'The read returned 0.')))).toBe(
    'x=1 was discarded. The read returned 0.',
  );
});

it('does not end a sentence within a typed value', () => {
  const text = `x=Dr. No is ${'long '.repeat(40)}lost.`;
  const stop = endingWith(fate(1, 'damage', text), { harm: 'blocked', text: 'No quorum.' });
  stop.ending.allClaims = [{ writes: [{ key: 'x', value: 'Dr. No' }] }];
  expect(headlineOf(stop)).toBe(`${text} No quorum.`);
});

it('opens with the lack of a quorum, and not with the election that it makes futile', async () => {
  const { follow, session, stop } = await openFreePlay(raft);
  session.interveneAll(['n3', 'n1', 'n2'].map((node) => ({ kind: 'kill', node })));
  follow();
  expect(headlineOf(stop())).toBe(stop().ending.claims[0].text);
});

it('says that the logs have diverged after a write on each side, and gives each write a row', async () => {
  const { follow, run, session, stop } = await openFreePlay(raft);
  session.intervene({ kind: 'partition', groups: [['n2', 'n3', 'c1']] });
  follow();
  for (const server of ['n3', 'n4']) {
    sendDefaultWrite({ client: null, server }, session);
    follow();
  }
  expect(headlineOf(stop())).toMatch(/^The logs have diverged.* x=2 is committed/);
  expect(headlineOf(stop()).length).toBeLessThanOrEqual(MAX_HEADLINE_CHARACTERS + 25);
  expect(requestRowsOf(run())).toMatchObject([
    { name: 'x=1', tone: 'caution', reply: 'none', result: { holders: { running: ['n2', 'n3'] } } },
    { name: 'x=2', tone: 'good', reply: 'ok' },
  ]);
});

it('keeps a row current while its write spreads', async () => {
  const { next, run, session } = await openFreePlay(raft);
  sendDefaultWrite(undefined, session);
  const afterNext = () => {
    next();
    const [row] = requestRowsOf(run());
    return [row.tone, ...['n3', 'n1'].map((id) => serverChipStateOf(run(), row, id))];
  };
  expect(afterNext()).toEqual(['neutral', 'held', null]);
  expect(afterNext()).toEqual(['neutral', 'held', 'held']);
  expect(afterNext()).toEqual(['good', 'applied', 'held']);
  expect(afterNext()).toEqual(['good', 'applied', 'applied']);
});
