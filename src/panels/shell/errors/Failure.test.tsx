// @vitest-environment happy-dom
import { expect, it, vi } from 'vitest';
import { mount } from '../../testing/mount.tsx';
import { PageErrorFallback } from './Failure.tsx';

it('the error screen starts the page afresh when the address changes', () => {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
  mount(<PageErrorFallback message="no state" />);
  expect(reload).not.toHaveBeenCalled();
  window.dispatchEvent(new HashChangeEvent('hashchange'));
  expect(reload).toHaveBeenCalledOnce();
});
