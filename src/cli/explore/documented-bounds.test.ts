import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { exploreCommand } from './command.ts';

const page = readFileSync(new URL('../../docs/limits.md', import.meta.url), 'utf8');
const rows = [...page.matchAll(/^\| `(.+?)` +\| ([\d,]+), (\w+) +\| (.+)\|$/gm)].map(
  ([, args = '', states, extent, rules = '']) => ({
    args,
    states,
    extent,
    rules: rules.match(/[\w-]+\/[\w-]+/g) ?? [],
  }),
);
const isSoak = process.env['QUORATE_FIRST_SEED'] !== undefined;

const explore = async (line: string) => {
  let output = '';
  const write = (text: string): void => {
    output += text;
  };
  const status = await exploreCommand(line.split(' '), {
    write,
    writeError: write,
    progress: () => {},
  });
  return { status, output };
};

it('documents bounds that reach Raft’s Figure 8', () => {
  expect(rows.flatMap(({ rules }) => rules)).toContain('raft/commit-only-own-term');
});

it.each(rows[0].rules)('finds the violation without %s when no bound is given', async (rule) => {
  const { output, status } = await explore(`raft/model-check --rules-off ${rule}`);
  expect(status, output).toBe(1);
});

describe.each(rows)('explore $args', ({ args, extent, rules, states }) => {
  it.each(rules)('finds a replayable violation without %s', async (rule) => {
    const { output, status } = await explore(`${args} --rules-off ${rule}`);
    expect(status, output).toBe(1);
    expect(output).toMatch(/^#/m);
  });

  it.runIf(isSoak)('finds nothing with all rules on', async () => {
    const { output, status } = await explore(args);
    expect(status, output).toBe(extent === 'complete' ? 0 : 3);
    expect(output).toMatch(new RegExp(`^${states} states.* is ${extent}`, 'm'));
  });
});
