// @vitest-environment happy-dom

import { expect, it, onTestFinished, vi } from 'vitest';
import { controls, toggleBlank } from './controls.ts';
import { usePageLayout } from './layout.ts';
import { step } from './step-key.ts';

it('only restores a blank screen at Next, so that the audience misses no step', () => {
  const next = vi.fn();
  controls.setState({ view: { handlers: { next } } });
  onTestFinished(() => controls.setState({ view: null }));
  toggleBlank();
  step('next');
  expect(usePageLayout.getState().isBlack).toBe(false);
  expect(next).not.toHaveBeenCalled();
  step('next');
  expect(next).toHaveBeenCalledOnce();
});
