import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runCheck } from '../testing/run-check.ts';
import { simCommand } from './command.ts';

const example = (page: string, heading: string, language: string): string =>
  readFileSync(new URL(`../../docs/${page}.md`, import.meta.url), 'utf8')
    .split(`## ${heading}\n`)[1]!
    .split(`\`\`\`${language}\n`)[1]!
    .split('\n```')[0]!;

it.each([
  ['cli', 'sim', []],
  ['stories', 'Around the world', ['--waits']],
])('the story in %s.md under “%s” prints the lines shown there', async (page, heading, flags) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-manual-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'story.txt');
  writeFileSync(file, example(page, heading, 'story'));
  const output: string[] = [];
  const write = (text: string) => output.push(...text.split('\n'));
  expect(await simCommand([file, ...flags], { write, writeError: write })).toBe(0);
  expect(output).toEqual(expect.arrayContaining(example(page, heading, 'text').split('\n')));
});

it('the history in the manual is not linearizable', () => {
  expect(
    runCheck(['history'], () => example('formats', 'Recorded histories', 'json')).exitStatus,
  ).toBe(1);
});
