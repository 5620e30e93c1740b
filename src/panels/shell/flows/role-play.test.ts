// @vitest-environment happy-dom

import { act } from '@testing-library/react';
import { expect, it, onTestFinished } from 'vitest';
import { checkProperties } from '../../../check/run/judge-run.ts';
import { listVariants } from '../../../hunt/role-play/question.ts';
import { ROLE_PLAYS } from '../../../protocols/role-plays.ts';
import { markedViolationOf } from '../../../session/harm/shown-harm.ts';
import { connectHostPage } from '../../../session/page/host-page.ts';
import { shouldSuggestRolePlay } from '../../../session/role-play/invitation.ts';
import { useOpenedRolePlay } from '../../../session/role-play/opened.ts';
import { pageSession } from '../../../session/store.ts';
import { shownQuorums } from '../../../stage/quorums/shown-quorums.ts';
import {
  expectEventually,
  expectText,
  findEnabledByRole,
  openPage,
  queryAllByRole,
} from '../../testing/open-page.tsx';
import { readSpokenPageText } from '../assistance/read-page.ts';

const RAFT = '#/raft/be-a-server';

const playerNow = () => useOpenedRolePlay.getState().player;
const stateNow = () => playerNow().store.getState();
const spokenNow = () =>
  readSpokenPageText(pageSession.store.getState()).parts.map(({ text }) => text);
const untilAsked = () =>
  expectEventually(() => document.querySelector('[data-unknown]')).not.toBeNull();

const openRolePlay = async (hash = RAFT, layout = {}) => {
  const page = await openPage(hash, layout);
  await untilAsked();
  return page;
};

it('carries out a second vote, and lets the user try again', async () => {
  const page = await openRolePlay(`${RAFT}?decision=2`);
  await page.press('Next');
  expect(stateNow()).toMatchObject({ index: 1, shown: null });
  await page.press('Vote for n3');
  await expectText('main').toContain('Voted for n1 and n3');
  expect(document.querySelectorAll('[data-leads="true"]')).toHaveLength(2);
  expect(spokenNow().join(' ')).toMatch(/^Two leaders in one term\..*Not quite\./);
  await expectText('region', 'What you know').toContain('votedForn1');
  await page.press('Try again');
  await untilAsked();
  await page.press('Deny the vote', 'Next');
  expect(location.hash).toBe(`${RAFT}?decision=3`);
});

it.each(ROLE_PLAYS)(
  'shows and says only what the server knows, at each decision of $title',
  async ({ protocol }) => {
    await openRolePlay(`#/${protocol}/be-a-server`);
    const player = playerNow();
    const main = await findEnabledByRole('main');
    for (const [index, { at, goal, options, recap, scene }] of player.decisions.entries()) {
      act(() => player.ask(index));
      const { question } = stateNow();
      const [server] = at;
      // A longer field is a raw record, which needs `fieldDetails`.
      const pieces = stateNow().knowledge.fields.flatMap(({ items }) =>
        items.flatMap((item) => item.pieces),
      );
      expect(pieces.filter((piece) => piece.length > 48)).toEqual([]);
      expect([...main.querySelectorAll('[data-node]')].map(({ dataset }) => dataset.node)).toEqual([
        server,
      ]);
      expect(
        main.querySelector('[data-stage-description], [data-mention], [data-result]'),
      ).toBeNull();
      expect(spokenNow()).toEqual([
        `So far: ${recap} Goal: ${goal}`,
        scene,
        `What do you do? ${options.map(({ label }, each) => `Option ${each + 1}: ${label}.`).join(' ')}`,
      ]);

      // The rest of the cluster changes behind the server's back, and the markup must not.
      const { innerHTML, textContent } = main;
      const others = question.run.world.nodeIds.filter((id) => id !== server && id.startsWith('n'));
      act(() =>
        player.session.playback.travel((run) => {
          for (const node of others) {
            run.intervene({ kind: 'cut', from: node, to: server });
            run.intervene({ kind: 'cut', from: server, to: node });
            if (run.world.node(node).status === 'up') run.intervene({ kind: 'kill', node });
          }
        }),
      );
      const { world } = player.session.playback.theRun();
      expect(others.filter((id) => world.node(id).status === 'up')).toEqual([]);
      expect(main.innerHTML, `decision ${index + 1}`).toBe(innerHTML);

      for (const { run, step } of listVariants(question)) {
        run.seekToEvent(step.index);
        act(() => player.session.playback.publishChange({ run }));
        expect(main.textContent, `decision ${index + 1}`).toBe(textContent);
      }
      // A consequence must leave nothing behind for the next question.
      act(() => player.chooseAt(index % 2));
    }
  },
);

it('labels a deadlock on the stage, but no anomaly that the choice did not cause', async () => {
  const harmNow = () => playerNow().session.store.getState().harm;
  const page = await openRolePlay('#/mutual-exclusion/be-a-server');
  await page.press('Defer the reply');
  await expectEventually(harmNow).toMatchObject({
    label: 'Deadlock',
    evidence: [{ node: 'n1' }, { node: 'n2' }],
  });
  await page.press('Reply now');
  expect(harmNow()).toBeNull();
  await page.go('#/dynamo/be-a-server?decision=5');
  await page.press('Reply now');
  expect(
    markedViolationOf(
      playerNow().session.store.getState(),
      checkProperties(playerNow().session.playback.theRun()),
    ),
  ).toBeNull();
});

it.each([
  ['abd', 3, 'Return plum now', []],
  ['dynamo', 2, 'Keep only x=plum', []],
  ['raft', 5, 'Commit index 4', []],
  ['raft', 2, 'Vote for n3', ['Elected n1', 'Elected n3']],
])(
  'draws only the quorums that explain the harm of %s, decision %i',
  async (protocol, decision, label, titles) => {
    const page = await openRolePlay(`#/${protocol}/be-a-server?decision=${decision}`);
    await page.press(label);
    const quorums = shownQuorums(playerNow().session.store.getState(), false);
    expect(quorums.map(({ title }) => title).sort()).toEqual(titles);
  },
);

it('points at the client of a lost write, and not at the no-op in its place', async () => {
  const page = await openRolePlay('#/primary-backup/be-a-server?decision=3');
  await page.press('Store x=3');
  await expectEventually(() => playerNow().session.store.getState().harm?.evidence).toEqual([
    { node: 'c1' },
  ]);
});

it('writes a received version with its value and clock', async () => {
  await openRolePlay('#/dynamo/be-a-server?decision=3');
  expect(document.querySelector('[data-variable="item"] dd').textContent).toBe(
    'x=lime dot n3.1, seen n1:2 n3:1',
  );
});

it('writes a reported proposal as a pair with a chip', async () => {
  await openRolePlay('#/paxos/be-a-server?decision=4');
  const field = document.querySelector('[data-variable="proposal"] dd');
  expect([field.textContent, field.querySelector('[data-state]').textContent]).toEqual([
    '(1, x)',
    'x',
  ]);
});

it('keeps first choices across addresses, lists them at the end and offers the next role play', async () => {
  const page = await openRolePlay();
  await page.press('Vote for n1', 'Next', 'Vote for n3', 'Deny the vote');
  await page.go(`${RAFT}?decision=${playerNow().decisions.length}`);
  await page.keys('{ArrowRight}');
  await page.press('Next');
  await expectText('main').toContain('Your first choice was correct in 1 of 2 decisions.');
  await expectText('region', 'Your first choices').toMatch(
    /Correct.*Two leaders in one term.*Not tried yet.*Answer shown/,
  );
  await page.press('Next: Paxos');
  await expectText('heading', 'Be a server: Paxos').not.toBe('');
});

it('explains the user’s own choices at the end, names the correct ones, and counts only those', async () => {
  const page = await openRolePlay('#/two-phase-commit/be-a-server');
  for (const label of ['Vote NO', 'Keep waiting', 'Vote NO', ...Array(3).fill('Keep waiting')]) {
    await page.press(label);
    act(playerNow().next);
  }
  await page.choose('7 of 9', /The coordinator restarts/);
  await page.press('Send ABORT');
  act(playerNow().next);
  await expectText('main').toContain('correct in 3 of 6 decisions, and safe but at a cost in 2.');
  const cards = [
    ...(await findEnabledByRole('region', 'Your first choices')).querySelectorAll('li'),
  ];
  const texts = cards.map(({ textContent }) => textContent);
  expect(texts[0]).toMatch(/✓ Vote NO: Also correct A participant is free to vote NO.*not counted/);
  expect(texts[4]).toMatch(/! Keep waiting: Safe, but at a cost Waiting.*Correct choice: Abort$/);
  expect(texts[8]).toMatch(/✕ Send ABORT.*Correct choice: Send COMMIT$/);
});

it.each([
  ['dynamo', 'Return x=fig now'],
  ['primary-backup', 'Return x=1'],
])('marks the stale read of %s as wrong, also on the stage', async (protocol, label) => {
  const page = await openRolePlay(`#/${protocol}/be-a-server`);
  await page.press(label);
  expect((await findEnabledByRole('button', label)).textContent).toBe(`✕${label}`);
  await expectEventually(() => playerNow().session.store.getState().harm).toMatchObject({
    isMild: false,
  });
});

it('gives the focus to each question, and to the way on after a choice', async () => {
  const focused = () => document.activeElement.textContent;
  const page = await openRolePlay(`${RAFT}?decision=2`);
  await expectEventually(focused).toBe('What do you do?');
  await page.keys('{Tab}');
  expect(focused()).toMatch(/Vote for n3/);
  await page.keys('{Enter}');
  await expectEventually(focused).toBe('Try again');
  await page.keys('{Enter}');
  await expectEventually(focused).toBe('What do you do?');
});

it('waits with the user’s run, and returns to it on Leave', async () => {
  const page = await openPage('#/raft/free-play?t=1');
  expect((await findEnabledByRole('link', /^Be a server/)).getAttribute('href')).toBe(RAFT);
  await page.press(/^Crash leader/);
  const { atMicros, scenario } = pageSession.currentPlace();
  await page.go(RAFT);
  await page.press('Vote for n1', 'Next');
  await page.go('#/paxos/be-a-server');
  await page.press('Leave');
  expect(pageSession.currentPlace()).toMatchObject({ atMicros, scenario });
  await expectEventually(() => location.hash).toMatch(/^#\/raft\/s\//);
});

it.each([
  ['a server’s panel', '#/raft/free-play?t=1&open=details&node=n2', 'Be a server'],
  ['the protocol’s page', '#/library?page=raft', 'Be a server'],
  ['the chapter', '#/chapter/raft', 'Be a server: Raft'],
])('is linked from %s', async (_, hash, name) => {
  await openPage(hash);
  expect((await findEnabledByRole('link', name)).getAttribute('href')).toBe(RAFT);
});

it('is offered once, after the user’s first election', async () => {
  const OFFER = 'Vote in an election yourself';
  const page = await openPage('#/raft/free-play?t=1');
  expect(queryAllByRole('link', OFFER)).toEqual([]);
  await page.press(/^Crash leader/, 'Result');
  expect((await findEnabledByRole('link', OFFER)).getAttribute('href')).toBe(RAFT);
  await page.press(/^Crash leader/, 'Result');
  await expectText('region', 'Story').toContain('leads term');
  expect(queryAllByRole('link', OFFER)).toEqual([]);
  // A later visit has a new session.
  expect(shouldSuggestRolePlay(pageSession.playback.theRun(), null)).toBe(false);
});

it('says so when a protocol has no role play', async () => {
  await openPage('#/zab/be-a-server');
  await expectText('main').toContain('has no role play');
});

it('takes next and back from the page around an embed', async () => {
  await openRolePlay(RAFT, { isEmbedded: true });
  expect(queryAllByRole('button', 'Share')).toEqual([]);
  const host = { postMessage: () => {} };
  const messages = ['next', 'next', 'next', 'back'].map((quorate) => ({
    source: host,
    data: { quorate },
  }));
  onTestFinished(connectHostPage(host, messages));
  expect(stateNow()).toMatchObject({ index: 1, shown: null });
});
