import { expect, it } from 'vitest';
import { processTerminal } from '../terminal.ts';
import { exportCommand } from './command.ts';

it.each([
  [['raft/figure-8'], 'Name the file to write'],
  [['package.json', '--html', './package.json'], 'would overwrite'],
  [['raft/figure-9', '--html', 'never.html'], 'Did you mean "raft/figure-'],
  [['missing.story', '--html', 'never.html'], 'There is no file missing.story'],
])('refuses %j', async (args, message) => {
  const errors: string[] = [];
  const writeError = (text: string): void => void errors.push(text);
  expect(await exportCommand(args, { ...processTerminal(), writeError })).toBe(2);
  expect(errors.join('')).toContain(message);
});
