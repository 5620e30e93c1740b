// @vitest-environment happy-dom
import { act } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { createSession, SessionProvider } from '../../../session/store.ts';
import { mount } from '../../testing/mount.tsx';
import { PanelErrorBoundary } from './PanelErrorBoundary.tsx';

const session = createSession();
const Part = () => {
  if (session.store.getState().revision < 2) throw new Error('no state');
  return 'the part';
};

it('a failed panel renders again when the displayed moment changes', () => {
  vi.spyOn(console, 'error').mockImplementation(() => {});
  const { container } = mount(
    <SessionProvider value={session}>
      <PanelErrorBoundary name="The part">
        <Part />
      </PanelErrorBoundary>
    </SessionProvider>,
  );
  act(() => session.store.setState({ revision: 1 }));
  expect(container.textContent).toContain('no state');
  act(() => session.store.setState({ revision: 2 }));
  expect(container.textContent).toBe('the part');
});
