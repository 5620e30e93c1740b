// @vitest-environment happy-dom
import { act } from '@testing-library/react';
import { expect, it } from 'vitest';
import { createDesignHandlers } from '../../../hunt/design/handler.ts';
import { loadDesign } from '../../../hunt/design/testing/designs.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { isShowingFoundRun } from '../../../session/search/found-run.ts';
import { returnToRunBeforeSearch } from '../../../session/search/own-cluster.ts';
import { pageSession } from '../../../session/store.ts';
import { mount, stubWorkers } from '../../testing/mount.tsx';
import { CounterexampleSearch } from './CounterexampleSearch.tsx';

const START = { name: 'Find a run that breaks it' };

const openWith = async (changes: Readonly<Record<string, string>>): Promise<void> => {
  const { protocol, scenario } = await loadDesign({ protocol: 'two-phase-commit', changes });
  act(() => pageSession.open(protocol, scenario, 0, { isPausePressed: true }));
};

it('keeps a result while its run plays, and drops it with its change', async () => {
  stubWorkers(createDesignHandlers(loadProtocol));
  await openWith({ 'restart-in-doubt': 'abort' });
  const own = pageSession.playback.theRun().scenario;
  const { findByRole, getByRole, queryByText, user } = mount(<CounterexampleSearch />);
  await user.click(getByRole('button', START));
  await user.click(await findByRole('button', { name: /^Step through the run\. Unsafe/ }));
  expect(pageSession.playback.theRun().scenario.title).toBe('Run found by the search');
  expect(queryByText(/^Unsafe/)).not.toBeNull();
  expect([pageSession.store.getState().mode, pageSession.playback.theRun().nowMicros]).toEqual([
    'paused',
    0,
  ]);
  expect(isShowingFoundRun(pageSession.store.getState())).toBe(true);
  act(() => returnToRunBeforeSearch(pageSession));
  expect(pageSession.playback.theRun().scenario).toEqual(own);
  expect(isShowingFoundRun(pageSession.store.getState())).toBe(false);
  await openWith({ 'restart-in-doubt': 'commit' });
  expect(queryByText(/^Unsafe/)).toBeNull();
});

it('ends its workers on Stop, and when the algorithm changes again', async () => {
  const workers = stubWorkers({ tryDesign: () => new Promise(() => {}) });
  await openWith({ 'decision-timeout': 'commit' });
  const { getByRole, queryByText, user } = mount(<CounterexampleSearch />);
  await user.click(getByRole('button', START));
  await user.click(getByRole('button', { name: 'Stop' }));
  expect(queryByText('Stopped before any result.')).not.toBeNull();
  expect(workers.size).toBe(0);
  await user.click(getByRole('button', START));
  expect(workers.size).toBeGreaterThan(0);
  await openWith({ 'decision-timeout': 'abort' });
  expect(workers.size).toBe(0);
  expect(queryByText(/^Stopped/)).toBeNull();
});
