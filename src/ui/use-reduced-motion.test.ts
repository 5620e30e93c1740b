// @vitest-environment happy-dom
import { act, renderHook } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { useReducedMotion } from './use-reduced-motion.ts';

it('follows the setting while its component stays mounted', () => {
  const query = Object.assign(new EventTarget(), { matches: false });
  vi.stubGlobal('matchMedia', () => query);
  const { result, unmount } = renderHook(useReducedMotion);
  for (const matches of [true, false]) {
    act(() => void Object.assign(query, { matches }).dispatchEvent(new Event('change')));
    expect(result.current).toBe(matches);
  }
  unmount();
});
