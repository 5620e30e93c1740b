import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { answers } from '../../labs/ladder/unique-ids/answers.testing.ts';
import { temporaryFolder } from '../testing/temporary-folder.ts';
import { labCommand } from './command.ts';

const run = async (...args) => {
  let out = '';
  let error = '';
  const write = (text) => (out += text);
  const status = await labCommand(args, { write, writeError: (text) => (error += text) });
  return { status, out, error };
};

const fileWith = (content, name = 'answer.ts') => {
  const path = join(temporaryFolder({}), name);
  writeFileSync(path, content);
  return path;
};

describe('quorate lab', () => {
  it('lists the labs, and prints a starter for each', async () => {
    const labs = JSON.parse((await run('list', '--json')).out);
    expect((await run('list')).out).toContain('unique-ids');
    for (const { id } of labs) expect((await run('start', id)).out).toContain('export ');
  });

  it('passes a solution saved on Windows, after 1,000 runs', async () => {
    const source = Object.values(answers.solutions)[0].replaceAll('\n', '\r\n');
    const file = fileWith(Buffer.from(`\uFEFF${source}`));
    const { out, status } = await run('check', 'unique-ids', file, '--json');
    expect([status, JSON.parse(out)]).toMatchObject([0, { passed: true, runs: 1_000 }]);
  });

  describe('with part of a lab selected', () => {
    const check = (source, ...flags) =>
      run('check', 'unique-ids', fileWith(source), '--workers', '1', ...flags);
    const [solution] = Object.values(answers.solutions);

    it('runs only the named check, and does not call that a pass', async () => {
      const { out, status } = await check(solution, '--only', 'repeats no ID after a restart');
      expect(status).toBe(0);
      expect(out.match(/^ +passed.*/gm)).toEqual([expect.stringContaining('after a restart')]);
      expect(out).toMatch(/skipped +1,000 runs.*\nPartial grade: [^\n]*\n$/s);
    });

    it.each([0, 5])('searches %i runs', async (runs) => {
      const grade = JSON.parse((await check(solution, '--runs', `${runs}`, '--json')).out);
      expect(grade).toMatchObject({ outcome: 'partial', passed: false, runs });
      expect(grade.checks.at(-1).status).toBe(runs === 0 ? 'skipped' : 'passed');
    });

    it('fails in the search alone', async () => {
      const starter = (await run('start', 'unique-ids')).out;
      const { error, out, status } = await check(starter, '--only', 'search', '--runs', '20');
      expect([status, out]).toEqual([1, expect.stringMatching(/failed +20 runs/)]);
      expect(error).toMatch(/^Run \d+ of the search failed:\n +n\d.*\nShrinking/);
    });

    it.each([
      [['--only', 'serch'], /no check "serch"\.\sDid you mean "search"/],
      [['--runs', 'many'], /--runs must be a whole number/],
      [['--workers', '0'], /--workers must be a whole number/],
      [['--only', 'search', '--runs', '0'], /at least one run/],
    ])('refuses %j', async (flags, message) => {
      const { error, status } = await check(solution, ...flags);
      expect([status, error]).toEqual([2, expect.stringMatching(message)]);
    });
  });

  it('fails the starter with a sentence for each failed check', async () => {
    const file = fileWith((await run('start', 'unique-ids')).out);
    const { out, status } = await run('check', 'unique-ids', file);
    expect(status).toBe(1);
    expect(out).toMatch(/failed +Repeats no ID after a restart\n +n1 handed out the ID “1” twice/);
    expect(out).toMatch(/skipped +1,000 runs/);
  });

  it.each([
    ['\nexport default {', 2, /answer\.ts:2: Syntax error/],
    ['\nthrow new Error("\u001b[2J")', 1, /answer\.ts:2: \\u001b\[2J/],
    ['/(a+)+$/.test("a".repeat(60) + "b")', 3, /took longer.*\nNot graded/],
  ])('tells invalid, failing and ungradable code apart: %j', async (source, status, text) => {
    expect(await run('check', 'unique-ids', fileWith(source))).toMatchObject({
      status,
      out: expect.stringMatching(text),
    });
  });

  it.each([
    [['start', 'nothing'], /no lab "nothing".\sThe labs are vector-clocks/],
    [['check', 'broadcast'], /Usage: quorate lab check ID FILE/],
    [['check', 'broadcast', 'missing.ts'], /no file missing\.ts/],
    [['check', 'broadcast', '.'], /is a folder/],
    [['grade'], /Use list, task, start, file, check, export or runtime/],
  ])('refuses %j', async (args, message) => {
    expect(await run(...args)).toEqual({
      status: 2,
      out: '',
      error: expect.stringMatching(message),
    });
  });

  it('refuses a file that is too large', async () => {
    const { error, status } = await run('check', 'broadcast', fileWith(' '.repeat(300_000)));
    expect([status, error]).toEqual([2, expect.stringContaining('larger than 250 kB')]);
  });
});
