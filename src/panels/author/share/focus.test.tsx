// @vitest-environment happy-dom
import { act, screen, waitFor } from '@testing-library/react';
import { useEffect, useState } from 'react';
import { expect, it } from 'vitest';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { mount } from '../../testing/mount.tsx';
import { ShareDialog } from './ShareDialog.tsx';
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

const LINK = { hash: '#/raft', label: 'Link to this moment', opens: 'here', title: 'Raft' };

/** A Share whose link arrives with an event on the document. */
const LateShare = () => {
  const [link, setLink] = useState();
  useEffect(() => {
    document.addEventListener('link-arrives', () => setLink(LINK), { once: true });
  }, []);
  const choices = (
    <>
      <input aria-label="Note" />
      <MenuButton groups={() => [[{ label: 'New lecture', onSelect() {} }]]}>Add to</MenuButton>
    </>
  );
  return <ShareDialog title="Share" anchor={document.body} link={link} choices={choices} />;
};

it.each([
  ['takes the focus that has waited for it', false, LINK.label],
  ['leaves the focus in the note', true, 'Note'],
])('has a late link that %s', async (_, isInNote, focused) => {
  const { user } = mount(<LateShare />);
  await waitFor(() =>
    expect(screen.getByRole('dialog').contains(document.activeElement)).toBe(true),
  );
  if (isInNote) await user.click(screen.getByLabelText('Note'));
  act(() => void document.dispatchEvent(new Event('link-arrives')));
  await screen.findByLabelText(LINK.label);
  await new Promise(requestAnimationFrame);
  await waitFor(() => expect(document.activeElement).toBe(screen.getByLabelText(focused)));
});

it('leaves a menu open when the link arrives late', async () => {
  const { user } = mount(<LateShare />);
  await user.click(await screen.findByRole('button', { name: 'Add to' }));
  const item = await screen.findByRole('menuitem', { name: 'New lecture' });
  act(() => void document.dispatchEvent(new Event('link-arrives')));
  await screen.findByLabelText(LINK.label);
  await act(() => new Promise(requestAnimationFrame));
  expect(document.activeElement).toBe(item);
});
