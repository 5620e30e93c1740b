// @vitest-environment happy-dom
import { screen, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import { mount } from '../../testing/mount.tsx';
import { SharePageButton } from './SharePageButton.tsx';

const pageNow = () => ({ title: 'Raft', hash: '#/chapter/raft' });

it.each([
  ['Escape', 'Copy', '{Escape}'],
  ['Tab after its last control', 'Add to', '{Tab}'],
])('returns the focus from a page’s Share to its button on %s', async (_, name, keys) => {
  const { user } = mount(<SharePageButton pageNow={pageNow} />);
  const opener = screen.getByRole('button', { name: 'Share' });
  await user.click(opener);
  const link = await screen.findByLabelText('Link to this page');
  await waitFor(() => expect(document.activeElement).toBe(link));
  await new Promise(requestAnimationFrame);
  screen.getByRole('button', { name }).focus();
  await user.keyboard(keys);
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  await waitFor(() => expect(document.activeElement).toBe(opener));
});
