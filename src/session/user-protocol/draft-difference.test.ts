import { expect, it } from 'vitest';
import { findDistinguishingLine } from './draft-difference.ts';

const file = (id: string, ...lines: string[]) =>
  [`defineProtocol({ id: '${id}',`, ...lines].join('\n');

it('tells each draft of one file by a line that only it has, or lacks', () => {
  const drafts = [file('a', 'x', '  y'), file('a', 'x', 'z'), file('a'), file('b', 'x')];
  expect(drafts.map((each) => findDistinguishingLine(each, drafts))).toEqual([
    { label: 'Line 3', code: 'y' },
    { label: 'Line 3', code: 'z' },
    { label: 'Without', code: 'x' },
    null,
  ]);
});
