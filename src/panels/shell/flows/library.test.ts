// @vitest-environment happy-dom

import { expect, it } from 'vitest';
import { stopsOf } from '../../../scenario/stories/story-stops.ts';
import { planComparison } from '../../../session/comparison/plan-comparison.ts';
import { pageSession } from '../../../session/store.ts';
import { withComputedStops } from '../../../session/story/added-stops.ts';
import { storyNavigation } from '../../../session/story/story.ts';
import { IncrementalHistoryChecker } from '../../../session/verdicts/history-judge.ts';
import { stubWorkers } from '../../testing/mount.tsx';
import {
  expectEventually,
  expectFocus,
  expectText,
  findEnabledByRole,
  openPage,
  queryAllByRole,
} from '../../testing/open-page.tsx';
import { stubSearch } from '../../testing/stub-search.ts';

const openLibrary = async (hash = '#/raft/playground?t=1.5') => {
  await stubSearch();
  const page = await openPage(hash);
  await page.keys('o');
  const library = await findEnabledByRole('dialog', 'Library');
  const search = await findEnabledByRole('searchbox', undefined, library);
  await expectFocus('searchbox');
  return { ...page, library, search };
};

const expectClosed = () =>
  expectEventually(() => queryAllByRole('dialog', 'Library').length).toBe(0);
const expectMarked = () =>
  expectEventually(() => document.querySelector('[role="dialog"] a[aria-current="true"]')?.hash);

it('opens the library by a key and from the title, at the running scenario', async () => {
  const page = await openLibrary();
  await findEnabledByRole('heading', 'Raft', page.library);
  await expectMarked().toBe('#/raft/playground');
  await expectText('table', 'Revision sheet').toMatch(/2f\s\+\s1/);
  await page.keys('{Escape}');
  await expectClosed();
  await page.press(/Open another story/);
  await findEnabledByRole('dialog', 'Library');
});

it('searches while the user types, follows the arrow keys, and opens a result with Enter', async () => {
  const { fill, keys, library, search } = await openLibrary();
  fill(search, 'two proposers paxos');
  await expectEventually(() => library.querySelector('a[data-scenario]')?.textContent).toMatch(
    /paxos/i,
  );
  expect(queryAllByRole('heading', 'Raft', library)).toEqual([]);
  fill(search, 'figure 8');
  await expectEventually(() => library.querySelector('mark')?.textContent).toBe('Figure');
  await keys('{ArrowDown}{ArrowDown}');
  expect(document.activeElement.hash).toBe('#/raft/figure-8-e');
  await keys('{ArrowUp}{ArrowUp}');
  await expectFocus('searchbox');
  await keys('{Enter}');
  await expectClosed();
  await expectText('region', 'Story').toContain('This is Figure 8');
  expect(location.hash).toMatch(/^#\/raft\/figure-8(\?|$)/);
});

it('gives each entry a link that opens its scenario', async () => {
  const page = await openLibrary();
  await page.press('Paxos, single decree');
  const { hash } = queryAllByRole(
    'link',
    undefined,
    await findEnabledByRole('region', /^Stories of Paxos/),
  ).at(1);
  expect(hash).toMatch(/^#\/paxos\/[a-z0-9-]+$/);
  await page.go(hash);
  await expectClosed();
  await page.press(/Paxos.*Open another story|Open another story.*Paxos/);
  await expectMarked().toBe(hash);
});

it('has no results for an uncovered topic', async () => {
  const { fill, keys, search } = await openLibrary();
  fill(search, 'zebra');
  await expectText('dialog', 'Library').toContain('No results');
  await keys('{Enter}');
  expect(queryAllByRole('dialog', 'Library')).toHaveLength(1);
});

it.each([
  ['an unknown protocol', '#/raftt/playground'],
  ['markup', '#/<img src=x onerror=alert(1)>'],
])('says what is wrong with a link with %s, and offers the library', async (_, hash) => {
  const page = await openPage(hash);
  const story = await findEnabledByRole('link', /A leader in the minority partition/);
  expect(document.querySelector('main p').textContent.length).toBeGreaterThan(20);
  expect(document.querySelector('img[onerror]')).toBeNull();
  await page.user.click(story);
  await findEnabledByRole('group', /^The cluster/);
});

it('leads from a typed question to the run that breaks without the rule', async () => {
  await stubSearch();
  const page = await openPage('#/library?q=why+does+raft+need+pre-vote+rule');
  await page.click('link', /^Rule · Raft/);
  await page.press('Play without this rule');
  await expectEventually(() => pageSession.store.getState().run?.scenario.rulesOff).toEqual([
    'raft/pre-vote',
  ]);
});

it('narrates a counterexample, ends with what broke, and plays the run with the rule', async () => {
  const judge = new IncrementalHistoryChecker();
  stubWorkers({
    judge: async (request) => judge.take(request),
    planComparison: (request) => planComparison(pageSession.playback.theRun().protocol, request),
  });
  const page = await openPage('#/zab/free-play?line=zab%2Faccept-in-order');
  await page.press('Play without this rule');
  await storyNavigation.loadCommentary();
  const { run } = pageSession.store.getState();
  expect(withComputedStops(run, stopsOf(run.scenario.captions)).length).toBeGreaterThan(4);
  pageSession.seekTo(run.scenario.untilMicros);
  await expectText('region', 'Story').toMatch(/The end.*needs the rule/);
  await page.press('Play with the rule');
  await findEnabledByRole('group', 'With the rule');
  await findEnabledByRole('group', 'Without it');
  const [on, off] = pageSession.store.getState().compared.sides.map(({ scenario }) => scenario);
  expect([on.rulesOff, off.rulesOff]).toEqual([undefined, ['zab/accept-in-order']]);
  expect(on.script).toEqual(run.scenario.script);
});

it('ends a library’s counterexample with one button, and links to the next story', async () => {
  await openPage('#/paxos/own-value?t=99');
  await findEnabledByRole('button', 'Play with the rule');
  expect(queryAllByRole('button', /^(Next story|With the rule)/)).toEqual([]);
  await findEnabledByRole('link', /^“/, await findEnabledByRole('region', 'Story'));
});

it('names the condition of a question and its reply if a rule is off', async () => {
  const page = await openPage('#/raft/figure-8');
  const { protocol, scenario } = pageSession.store.getState().run;
  const { ask, atMicros } = scenario.captions.findLast((each) => each.ask);
  pageSession.open(protocol, { ...scenario, rulesOff: ['raft/commit-only-own-term'] }, atMicros, {
    isPausePressed: true,
  });
  await findEnabledByRole('heading', `With the rule on: ${ask.question}`);
  await page.keys('1');
  pageSession.seekTo(scenario.captions.find((each) => each.atMicros > atMicros).atMicros);
  await expectText('region', 'Feedback').toMatch(/You chose “.*”\. With the rule on: .*Answer/);
});

it('stops at a stale read in a story with all rules on', async () => {
  const page = await openPage('#/chain-replication/read-anywhere?t=99');
  await page.press('Back');
  await expectText('region', 'Story').toContain('“Linearizability” is violated. c3 read x = 1');
});

it('opens a chapter’s question with its answer', async () => {
  await stubSearch();
  const page = await openPage('#/library?q=why+is+a+mistaken+timeout+dangerous+in+3PC');
  await page.click('link', /^Question/);
  await expectEventually(
    () => document.activeElement?.querySelector('details[open]')?.textContent,
  ).toContain('Majorities intersect');
});

it('leads from a protocol’s last story to its page', async () => {
  const page = await openPage('#/fast-paxos/too-few-for-fast?t=99');
  await page.press('Learn more');
  await expectEventually(() => location.hash).toBe('#/library?page=fast-paxos');
});

it('dates the last caption when the picture has moved on from it', async () => {
  await openPage('#/send-to-all/two-writers?t=99');
  await expectText('region', 'Story').toMatch(/The end\. Earlier, at .*c2 reads x=1/);
});
