// @vitest-environment happy-dom
import { render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { MessageButton } from './MessageButton.tsx';

const NAME = 'AppendEntries x=1 from n3 to n5';
const shown = { label: 'AppendEntries x=1', message: { from: 'n3', to: 'n5' }, state: 'waiting' };
const point = { x: 0, y: 0 };

it.each([
  ['AppendEntries x=1', ''],
  ['', ''],
  ['AppendEntries x=1 to n5', ', shown as AppendEntries x=1 to n5'],
  ['Append x=1', ', shown as Append x=1'],
])('has its visible words %j in its name', (text, suffix) => {
  const drawn = {
    members: [shown],
    principal: shown,
    lanes: [{ to: 'n5', lane: { start: point, end: point, degrees: 0 } }],
    place: { text, centre: point, box: { left: 0, top: 0, right: 9, bottom: 9 } },
  };
  const { container } = render(<MessageButton drawn={drawn} />);
  const button = container.querySelector('button');
  expect(button.textContent).toBe(text);
  expect(button.getAttribute('aria-label')).toBe(`Deliver ${NAME}${suffix}`);
});
