// @vitest-environment happy-dom
import { cleanup, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { useState } from 'react';
import { afterEach, expect, it } from 'vitest';
import type { MenuItem } from './Menu.tsx';
import { MenuButton } from './MenuButton.tsx';

afterEach(cleanup);

const openMenu = async (first: readonly (string | Partial<MenuItem>)[]) => {
  const chosen: string[] = [];
  const toItem = (given) => {
    const item = typeof given === 'string' ? { label: given } : given;
    return { ...item, onSelect: () => chosen.push(item.label) };
  };
  const page = (items) => (
    <>
      <MenuButton
        groups={items && (() => [items.map(toItem)])}
        onClick={() => chosen.push('plain')}
      >
        Faults
      </MenuButton>
      <input />
    </>
  );
  const { rerender } = render(page(first));
  const user = userEvent.setup();
  const button = screen.getByRole('button', { name: 'Faults' });
  await user.click(button);
  return { button, chosen, user, offer: (items) => rerender(page(items)) };
};

const focused = () => document.activeElement.textContent;
const labels = () => screen.queryAllByRole('menuitem').map(({ textContent }) => textContent);

it.each([
  ['{ArrowDown}', 'Slow disk'],
  ['{ArrowUp}', 'Heal'],
  ['{End}{ArrowDown}', 'Crash'],
  ['{End}{Home}', 'Crash'],
  ['h', 'Heal'],
  ['ss', 'Slow link'],
  ['slow l', 'Slow link'],
  ['x', 'Crash'],
])('moves the focus with %s', async (keys, label) => {
  const { chosen, user } = await openMenu(['Crash', 'Slow disk', 'Slow link', 'Heal']);
  await user.keyboard(keys);
  expect([focused(), chosen]).toEqual([label, []]);
});

it.each([
  ['{Enter}', ['Crash']],
  [' ', ['Crash']],
  ['{Escape}', []],
  ['{Tab}', []],
])('closes on “%s”, and returns the focus', async (key, expected) => {
  const { chosen, user } = await openMenu(['Crash']);
  await user.keyboard(key);
  expect([labels(), focused(), chosen]).toEqual([[], 'Faults', expected]);
});

it('closes on a press elsewhere, which keeps its focus', async () => {
  const { user } = await openMenu(['Crash']);
  await user.click(screen.getByRole('textbox'));
  expect([labels(), document.activeElement.tagName]).toEqual([[], 'INPUT']);
});

it('follows the run until the pointer enters, and again once it has left', async () => {
  const { offer, user } = await openMenu(['Isolate n1']);
  offer(['Isolate n2']);
  expect(focused()).toBe('Isolate n2');
  await user.hover(screen.getByRole('menuitem'));
  offer(['Heal', 'Isolate the leader n3']);
  expect(labels()).toEqual(['Isolate n2']);
  await user.unhover(screen.getByRole('menuitem'));
  expect(labels()).toEqual(['Heal', 'Isolate the leader n3']);
});

it.each(['MouseLeft', 'TouchA'])('performs the item on which %s went down', async (key) => {
  const { chosen, offer, user } = await openMenu(['Isolate n1']);
  await user.pointer({ keys: `[${key}>]`, target: screen.getByRole('menuitem') });
  offer(['Isolate the leader n3']);
  await user.pointer(`[/${key}]`);
  expect(chosen).toEqual(['Isolate n1']);
});

it('performs the item that the keyboard has reached', async () => {
  const { chosen, offer, user } = await openMenu(['Heal', 'Isolate n1']);
  await user.keyboard('{ArrowDown}');
  offer(['Heal', 'Isolate the leader n3']);
  await user.keyboard('{Enter}');
  expect(chosen).toEqual(['Isolate n1']);
});

it('enables an item under the pointer', async () => {
  const { chosen, offer, user } = await openMenu([{ label: 'Move', isDisabled: true }]);
  await user.pointer({ keys: '[MouseLeft]', target: screen.getByRole('menuitem') });
  await user.pointer('[MouseLeft>]');
  offer(['Move']);
  await user.pointer('[/MouseLeft]');
  expect(chosen).toEqual(['Move']);
});

const Adder = ({ added }) => {
  const [part, setPart] = useState('Run');
  const radios = ['Run', 'Table'].map((label) => ({
    label,
    isChecked: label === part,
    onSelect: () => setPart(label),
  }));
  const add = { label: 'New lecture', onSelect: () => added.push(part) };
  return <MenuButton groups={() => [radios, [add]]}>Add to</MenuButton>;
};

it.each(['pointer', 'keyboard'])('acts on the radio button chosen by %s', async (device) => {
  const added = [];
  render(<Adder added={added} />);
  const user = userEvent.setup();
  await user.click(screen.getByRole('button'));
  if (device === 'keyboard') await user.keyboard('{ArrowDown}{Enter}{ArrowDown}{Enter}');
  else for (const name of ['Table', 'New lecture']) await user.click(screen.getByText(name));
  expect(added).toEqual(['Table']);
});

it('becomes an ordinary button without replacing its element', async () => {
  const { button, chosen, offer, user } = await openMenu(['Write at n1']);
  offer(null);
  await user.click(button);
  offer(['Write at n1']);
  expect([chosen, labels(), button.isConnected]).toEqual([['plain'], [], true]);
});
