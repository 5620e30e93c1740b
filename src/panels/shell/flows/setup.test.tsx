// @vitest-environment happy-dom

import { expect, it } from 'vitest';
import { linkToCurrentMoment } from '../../../session/routing/address.ts';
import { pageSession } from '../../../session/store.ts';
import {
  expectEventually,
  expectFocus,
  expectText,
  findEnabledByRole,
  openPage,
  queryAllByRole,
} from '../../testing/open-page.tsx';

it('changes a quorum in place, refuses an impossible one, and undoes the change', async () => {
  const page = await openPage('#/dynamo/free-play?t=1.5');
  await page.press(/^Write x/, /^Setup/);
  await page.click('button', '5', await findEnabledByRole('group', 'Write quorum (W)'));
  await findEnabledByRole('alert', undefined, await findEnabledByRole('region', 'Setup'));
  await page.click('button', '1', await findEnabledByRole('group', 'Write quorum (W)'));
  await page.keys('{Escape}');
  await expectText('region', 'Story').toContain('replayed with W = 1');
  await page.press('Undo');
  await expectText('button', /^Setup/).toContain('W 2');
});

it('puts the focus in the field for another number of servers', async () => {
  const page = await openPage('#/raft/free-play?t=1.5');
  await page.press(/^Setup/, 'Another number');
  await expectFocus('textbox', 'Number of servers');
});

it('offers manual timeouts in Setup, and names them on its line only once they are chosen', async () => {
  const page = await openPage('#/raft/free-play?t=1.5');
  await expectText('button', /^Setup/).not.toContain('Timeouts');
  await page.press(/^Setup/);
  await page.click('button', /manual/i, await findEnabledByRole('group', 'Timeouts'));
  await page.keys('{Escape}');
  await expectText('button', /^Setup/).toMatch(/Timeouts.*manual/);
});

it('lists the rule of an option only once that option is on', async () => {
  const page = await openPage('#/raft/free-play?t=1.5');
  await page.press('All rules on');
  await findEnabledByRole('switch', 'Majority quorums');
  expect(queryAllByRole('switch', /pre-vote/)).toEqual([]);
  await page.click('tab', 'Protocol');
  await page.click('switch', /^CheckQuorum/);
  await page.press('Close Setup');
  await expectText('button', /^Setup/).toContain('CheckQuorum on');
  await page.press('All rules on');
  await findEnabledByRole('switch', /^Leader stickiness/);
});

/** Returns the link to a transaction whose coordinator crashed, after a change of size. */
const shareChangedRun = async () => {
  const page = await openPage('#/two-phase-commit/free-play?t=1');
  await page.press(/^Transaction/);
  pageSession.seekTo(1_015_000);
  pageSession.intervene({ kind: 'kill', node: 'n1' });
  await page.press('Result', /^Setup/);
  await page.click('button', '3', await findEnabledByRole('group', 'Servers'));
  await expectEventually(() => pageSession.store.getState().setupChange).not.toBeNull();
  const { hash } = await linkToCurrentMoment();
  await page.go('#/two-phase-commit/free-play?t=2');
  return { hash, page };
};

it('tells the reader of a link what was done, and how it ended before the setup changed', async () => {
  const { hash, page } = await shareChangedRun();
  await page.go(hash);
  await expectText('table', 'What happened').toContain('n1 crashed');
  await findEnabledByRole('button', 'Watch from the start');
  await expectText('region', 'Story').toContain('With 3 servers, ');
  await findEnabledByRole('button', 'Play both');
  expect(pageSession.store.getState().notices).toEqual([]);
});

it('opens a link whose earlier run is cut short, and says so', async () => {
  const { hash, page } = await shareChangedRun();
  await page.go(hash.slice(0, -9));
  await expectText('table', 'What happened').toContain('n1 crashed');
  expect(pageSession.store.getState().notices.join()).toContain('incomplete');
});

it('takes an experiment’s turn with Result', async () => {
  const page = await openPage('#/paxos/free-play?try=crash-a-proposer-halfway');
  await findEnabledByRole('button', 'Do it for me');
  await page.press('Result');
  await expectText('region', 'Story').toContain('among the promises and had to propose it');
});

it('shows the differences from a real system one click from its cluster', async () => {
  const page = await openPage('#/primary-backup/free-play?system=mongodb');
  await page.press(/^Setup: MongoDB/);
  await expectText('group', 'Differences from MongoDB').toMatch(/Arbiters.*Measured against/s);
});

it('names and changes a real system’s settings in its own words', async () => {
  const page = await openPage('#/primary-backup/free-play?system=kafka');
  await findEnabledByRole('button', /^Setup: Kafka.*acks=all/);
  await page.press(/^Setup: Kafka/);
  await expectText('group', 'Minimum ISR size').toContain('In Kafka: min.insync.replicas=2.');
  await expectText('group', 'Writes wait for').toContain('acks=0 is not modelled');
  await page.press('acks=1');
  await findEnabledByRole('button', /^Setup: Kafka, modified.*acks=1/);
});

it('resets a prepared pair to its own conditions', async () => {
  const page = await openPage('#/pair/who-blocks');
  await findEnabledByRole('button', /^Setup/);
  const scenario = () => pageSession.store.getState().run.scenario;
  const { network, nodes } = scenario();
  await page.user.click(queryAllByRole('button', /^Setup/)[1]);
  await page.click('button', '3', await findEnabledByRole('group', 'Servers'));
  await expectEventually(() => scenario().nodes).toBe(3);
  await page.press('Reset all');
  await expectEventually(scenario).toMatchObject({ network, nodes });
  await expectEventually(() => queryAllByRole('button', 'Reset all')[0].disabled).toBe(true);
});

it('lists a setting only in the mode that it needs', async () => {
  const page = await openPage('#/raft/free-play?t=1.5');
  await page.press(/^Setup/);
  await page.click('tab', 'Protocol');
  await findEnabledByRole('switch', 'Snapshots');
  const count = queryAllByRole('textbox').length;
  await page.click('switch', 'Snapshots');
  await expectEventually(() => queryAllByRole('textbox').length).toBe(count + 1);
});

it.each([
  ['5000', 'The minimum latency exceeds the maximum'],
  ['fast', 'is not a time'],
])('says on closing that the latency %s was not applied', async (typed, reason) => {
  const page = await openPage('#/raft/free-play?t=1.5');
  await page.press(/^Setup/);
  await page.click('tab', 'Network');
  await page.click('textbox', /^Minimum latency/);
  await page.keys(`{Control>}a{/Control}${typed}`);
  await page.press('Close Setup');
  await expectEventually(() => pageSession.store.getState().notices.join()).toContain(reason);
});
