// @vitest-environment happy-dom
import { expect, it, vi } from 'vitest';
import { mount } from '../../testing/mount.tsx';
import { VariableBoxes } from './VariableBoxes.tsx';

const viewOf = (row, peers = []) => ({
  peers,
  boxes: [
    { storage: 'memory', title: 'In memory', remark: null, isLost: false, peers, rows: [row] },
  ],
});

it('folds a long list around its changed item, and unfolds and traces it by keyboard', async () => {
  const items = [...'abcdefghij'].map((letter) => ({
    pieces: [letter],
    isChanged: letter === 'a',
  }));
  const onTrace = vi.fn();
  const { getByRole, user } = mount(
    <VariableBoxes view={viewOf({ name: 'queue', kind: 'list', items })} onTrace={onTrace} />,
  );
  expect(getByRole('definition').textContent.trim()).toBe('2 more a, d, e, f, g, h, i, j');
  await user.keyboard('{Tab}{Enter}{Tab}{Enter}');
  expect(onTrace.mock.calls).toEqual([['queue']]);
  expect(getByRole('definition').textContent).toContain('a, b, c, d');
});

it('shows a user’s value as text, with a padlock while it is locked', () => {
  const pieces = [{ label: '<b>x</b>', state: 'locked', colour: 'neutral' }];
  const { getByRole } = mount(
    <VariableBoxes
      view={viewOf({ name: 'log', kind: 'single', items: [{ pieces }] })}
      onTrace={() => {}}
    />,
  );
  expect(getByRole('img', { name: 'locked' }).parentElement.textContent).toBe('<b>x</b>');
});

it('keeps Last heard outside the box, and names each peer for a screen reader', () => {
  const row = { name: 'acked', kind: 'table', items: [{ peer: 'n2', pieces: ['3'] }] };
  const { getByText } = mount(
    <VariableBoxes
      view={viewOf(row, ['n2'])}
      onTrace={() => {}}
      lastHeard={new Map([['n2', 'just now']])}
    />,
  );
  expect(getByText('Last heard').closest('section')).toBeNull();
  expect(getByText('Last heard').parentElement.textContent).toBe('Last heard from n2 just now');
});
