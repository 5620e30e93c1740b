import { expect, it, vi } from 'vitest';
import { createStore } from 'zustand';
import { createRenderGroup } from './render-group.ts';

it('reports the whole of a held change that an earlier listener has answered with another', () => {
  const store = createStore(() => ({ revision: 0, derived: 0 }));
  store.subscribe(
    ({ derived, revision }) => derived !== revision && store.setState({ derived: revision }),
  );
  const part = createRenderGroup();
  const listener = vi.fn();
  part.feedOf(store).subscribe(listener);
  part.hold();
  store.setState({ revision: 1 });
  part.release();
  expect(listener.mock.calls).toEqual([
    [
      { revision: 1, derived: 1 },
      { revision: 0, derived: 0 },
    ],
  ]);
});
