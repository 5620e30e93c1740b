import { expect, it, vi } from 'vitest';
import { createStore } from 'zustand';
import { createGlobalStore, registerGlobal } from './stores.ts';
import { resetGlobalStores } from './testing/reset-stores.ts';

it('resets a store to a newly computed initial state, without the fields that were added', () => {
  let stored = 'first';
  const store = createGlobalStore(() => ({ stored }));
  store.setState({ stored: 'changed', added: true });
  stored = 'second';
  resetGlobalStores();
  expect(store.getState()).toEqual({ stored: 'second' });
});

it('cancels a registered job before it resets its store', () => {
  const store = createStore(() => 'idle');
  const job = registerGlobal({ store, cancel: vi.fn(() => store.setState('cancelled')) });
  store.setState('running');
  resetGlobalStores();
  expect([job.cancel.mock.calls.length, store.getState()]).toEqual([1, 'idle']);
});
