import { beforeEach, expect, it, vi } from 'vitest';
import { loadProtocol } from '../../../protocols/index.ts';
import { openComparison } from '../../../session/comparison/open-comparison.ts';
import { openLink } from '../../../session/routing/open-link.ts';
import { session } from '../../../session/store.ts';
import { loadComparisonPages } from './export/comparison-pages.ts';
import { loadPrintout } from './load-printout.ts';

const { signal } = new AbortController();

const printoutOf = async (hash: string) => {
  await openLink(hash, { loadProtocol }, signal);
  while (session.store.getState().pendingSeek !== null) session.frame(100);
  return loadPrintout(signal);
};

beforeEach(() => {
  vi.stubGlobal('location', new URL('https://example.org/'));
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
});

it('gives an idle cluster one page', async () => {
  expect(await printoutOf('#/raft/free-play?t=1')).toMatchObject({
    title: 'Raft',
    pages: [{ atMicros: 1_000_000 }],
    diagram: undefined,
  });
});

it('ends a busy cluster at the moment shown', async () => {
  const { pages } = await printoutOf('#/raft/playground?t=1');
  expect(pages.map(({ sides }) => sides[0].caption).join()).toMatch(/n\d wins term 1/);
  expect(pages.at(-1).atMicros).toBeLessThanOrEqual(1_000_000);
});

it('takes an experiment’s turns without changing the page’s run', async () => {
  const { pages } = await printoutOf('#/raft/free-play?try=lose-one-of-two-regions');
  const actionCountOf = ({ playback }) => playback.theRun().scenario.script.length;
  expect(actionCountOf(pages.at(-1).sides[0].view)).toBeGreaterThan(actionCountOf(session));
  expect(pages.map(({ sides }) => sides[0].caption).join()).not.toContain('Your turn');
});

it('plays a prepared pair through its repair to its table', async () => {
  const { isCut, pages, table } = await printoutOf('#/pair/who-answers');
  expect(isCut).toBe(false);
  expect(pages.at(-1).caption).toContain('heals');
  expect(table.rows.at(-1).action.kind).toBe('heal');
});

it('shows each of two runs at its own step, and leaves their player where it is', async () => {
  const protocol = await loadProtocol('raft');
  const { scenario } = protocol.scenarios.find(({ id }) => id === 'figure-8');
  const sides = [
    { label: 'With', scenario },
    { label: 'Without', scenario: { ...scenario, rulesOff: ['raft/commit-only-own-term'] } },
  ];
  const { player } = await openComparison({
    protocol,
    title: '',
    about: '',
    sides,
    untilMicros: scenario.untilMicros,
  });
  const { pages } = await loadComparisonPages('Two runs', player, signal);
  expect(player.steps).toMatchObject(
    pages.map((page) =>
      page.sides.map(({ caption, view }) => ({
        text: caption,
        atMicros: view.playback.theRun().nowMicros,
      })),
    ),
  );
  expect(player.store.getState().index).toBe(0);
});
