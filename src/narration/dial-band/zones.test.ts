import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { isSafeOnAnyNetwork } from './stays-safe.ts';
import { runAllDialTrials } from './trial.ts';
import { dialResultZonesOf } from './zones.ts';

const bandOf = async (id: string, axis = 'extraDelayMicros', faults = {}) => {
  const protocol = await loadProtocol(id);
  const setup = freePlayOf(protocol).scenario;
  const request = { setup, dial: { axis, ends: [] }, down: [], otherChanges: [], ...faults };
  return dialResultZonesOf(
    protocol,
    request,
    await runAllDialTrials(protocol, request, () => {}),
  ).map(({ count, detail, label, tone }) => `${count} ${tone} ${label}: ${detail}`);
};

it('shows that delay costs Raft its progress', async () => {
  expect(await bandOf('raft')).toEqual([
    '5 good Committed: reply in 43 ms, rising to 147 ms',
    '2 caution Needless elections: 6 of 10 succeed',
    '3 caution No progress: but still safe',
  ]);
});

it('does not blame the network for the election after a leader’s crash', async () => {
  const [first, second] = await bandOf('raft', 'extraDelayMicros', { down: ['n3'] });
  expect(first).toMatch(/^[3-5] good Committed/);
  expect(second).not.toContain('False alarms');
});

it('shows that delay costs the generals their safety, in the callout’s words', async () => {
  expect((await bandOf('byzantine-generals')).at(-1)).toBe(
    '9 bad Loyal commander’s order not followed: expected violation, in 43 of 45 runs',
  );
});

it.each([
  ['plumtree', /caution Partly delivered: allowed, in /],
  ['bimodal', /caution Partly delivered: allowed, in /],
  ['two-generals', /caution Neither attacks: one attacks in /],
])('is amber where the request’s row is amber in %s, and claims no violation', async (id, zone) => {
  expect((await bandOf(id, 'loss')).at(-1)).toMatch(zone);
});

it('says from where nothing succeeds, although a few red runs colour the zone', async () => {
  expect((await bandOf('three-phase-commit', 'loss')).at(-1)).toMatch(
    / bad .*expected violation, in \d of 45 runs; none succeeds from \d0%$/,
  );
});

it('calls the needless elections of Viewstamped Replication view changes', async () => {
  expect((await bandOf('viewstamped-replication')).join()).toContain('Needless view changes');
});

it('times the last replica of a store that answers first', async () => {
  expect(await bandOf('send-to-all')).toEqual([
    '10 good Replicated: on all replicas in 25 ms, rising to 870 ms',
  ]);
});

it('is omitted where the strength makes no difference', async () => {
  expect(await bandOf('cache-consistency')).toEqual([]);
  expect(await bandOf('two-phase-commit', 'loss', { down: ['n3'] })).toEqual([]);
});

it.each([
  ['raft', {}, true],
  ['abd', {}, true],
  ['raft', { rulesOff: ['raft/majority'] }, false],
  ['raft', { parameters: { reads: 'lease' } }, false],
  ['three-phase-commit', {}, false],
  ['leases', {}, true],
  ['chord', {}, false],
  ['nakamoto', {}, false],
  ['send-to-all', {}, false],
])('calls %s with %j still safe: %s', async (id, settings, isSafe) => {
  const protocol = await loadProtocol(id);
  expect(isSafeOnAnyNetwork(protocol, { ...freePlayOf(protocol).scenario, ...settings })).toBe(
    isSafe,
  );
});
