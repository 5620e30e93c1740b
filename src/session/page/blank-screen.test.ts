// @vitest-environment happy-dom

import { expect, it, onTestFinished, vi } from 'vitest';
import { keyReceivers, toggleBlankScreen } from './controls.ts';
import { usePageLayout } from './layout.ts';
import { stepShownView } from './step-key.ts';

it('only restores a blank screen at Next, so that the audience misses no step', () => {
  const next = vi.fn();
  keyReceivers.setState({ view: { handlers: { next } } });
  onTestFinished(() => keyReceivers.setState({ view: null }));
  toggleBlankScreen();
  stepShownView('next');
  expect(usePageLayout.getState().isBlack).toBe(false);
  expect(next).not.toHaveBeenCalled();
  stepShownView('next');
  expect(next).toHaveBeenCalledOnce();
});
