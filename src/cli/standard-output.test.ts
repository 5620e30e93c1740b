import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

it('every command that writes exits with a sentence if the output device is full', () => {
  const folder = new URL('../', import.meta.url);
  const commands = ['cli', 'tools']
    .flatMap((layer) => readdirSync(new URL(layer, folder)).map((name) => `${layer}/${name}`))
    .filter(
      (name) =>
        name.endsWith('.ts') && !name.endsWith('.test.ts') && name !== 'cli/standard-output.ts',
    )
    .map((name) => ({ name, text: readFileSync(new URL(name, folder), 'utf8') }))
    .filter(({ text }) => /process\.stdout\.write|console\.log|processTerminal\(\)/.test(text));
  expect(commands.length).toBeGreaterThan(5);
  expect(
    commands
      .filter(({ text }) => !/^ *exitOnOutputError\(\);$/m.test(text))
      .map(({ name }) => name),
  ).toEqual([]);
});
