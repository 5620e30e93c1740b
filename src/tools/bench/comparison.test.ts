import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { BenchmarkUnit } from './case.ts';
import { extractCommit, findCommit } from './commits.ts';
import { findCounterpart } from './counterpart.ts';
import { figureTable } from './figure-table.ts';
import { type Measurer, measureInTurns, type Results, startMeasurer } from './turns.ts';

const temporaryFolder = (): string => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
};

/** Creates a repository with one commit for each text of `file.txt`. */
const repositoryWith = (...texts: string[]): string => {
  const folder = temporaryFolder();
  const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgSign=false'];
  const git = (...args: string[]) =>
    execFileSync('git', [...settings.flatMap((each) => ['-c', each]), ...args], {
      cwd: folder,
      stdio: 'pipe',
    });
  git('init');
  for (const text of texts) {
    writeFileSync(join(folder, 'file.txt'), text);
    git('add', 'file.txt');
    git('commit', '--message', text);
  }
  return folder;
};

describe('an earlier commit', () => {
  it('is extracted once, leaving the working tree and the index alone', () => {
    const repository = repositoryWith('old', 'new');
    const index = readFileSync(join(repository, '.git', 'index'));
    const commit = findCommit(repository, 'HEAD~1');
    const file = join(commit.folder, 'file.txt');
    extractCommit(repository, commit);
    expect(readFileSync(file, 'utf8')).toBe('old');
    expect(readFileSync(join(repository, 'file.txt'), 'utf8')).toBe('new');
    expect(readFileSync(join(repository, '.git', 'index'))).toEqual(index);
    writeFileSync(file, 'cached');
    extractCommit(repository, commit);
    expect(readFileSync(file, 'utf8')).toBe('cached');
  });

  it.each(['nonsense', '', '--all', 'HEAD~5', 'HEAD:file.txt'])('cannot be "%s"', (name) => {
    expect(() => findCommit(repositoryWith('only'), name)).toThrow(`git finds no commit "${name}"`);
  });

  it('needs a git history', () => {
    expect(() => findCommit(temporaryFolder(), 'HEAD')).toThrow('this folder has none');
  });

  it('provides a module that has moved within its layer, unless the name is ambiguous', () => {
    const files = ['sim/run.ts', 'hunt/run.ts', 'kit/a/log.ts', 'kit/b/log.ts'];
    expect(findCounterpart('sim/run/run.ts', files)).toBe('sim/run.ts');
    expect(findCounterpart('kit/b/log.ts', files)).toBe('kit/b/log.ts');
    expect(findCounterpart('kit/c/log.ts', files)).toBeNull();
    expect(findCounterpart('check/run.ts', files)).toBeNull();
  });
});

describe('measuring in turns', () => {
  const measurer = (name: string, names: string[], calls: string[] = []): Measurer => ({
    name,
    started: Promise.resolve({ kind: 'cases', names }),
    measure: async (row) => {
      calls.push(`${name} ${row}`);
      return names.includes(row)
        ? { kind: 'figures', figures: [{ row, column: 'time', value: 1, unit: 'ms' }] }
        : { kind: 'failure', reason: 'It has no such case.' };
    },
    stop: () => {},
  });

  it('alternates at each chosen case, and reports once a case that a commit lacks', async () => {
    const calls: string[] = [];
    const [, old] = await measureInTurns(
      [measurer('new', ['a1', 'a2', 'b'], calls), measurer('old', ['a1', 'b'], calls)],
      2,
      'a',
    );
    expect(calls.join()).toBe('new a1,old a1,new a1,old a1,new a2,old a2,new a2');
    expect(old?.figures).toHaveLength(2);
    expect(old?.failures).toEqual(['old cannot run "a2". It has no such case.']);
  });

  it('goes on when the process of an earlier commit ends', async () => {
    const script = join(temporaryFolder(), 'measure.mjs');
    writeFileSync(script, 'process.exit(1);');
    const [current, old] = await measureInTurns(
      [measurer('new', ['a']), startMeasurer('old', script, 'engine')],
      3,
    );
    expect(current?.figures).toHaveLength(3);
    expect(old?.failures).toEqual(['old cannot run this section. Its process ended early.']);
  });
});

describe('the table of figures', () => {
  const results = (name: string, unit: BenchmarkUnit, values: readonly number[]): Results => ({
    name,
    figures: values.map((value) => ({ row: 'idle', column: 'bare', value, unit })),
    failures: [],
  });

  it('shows the best turn', () => {
    const table = figureTable('Raft', results('new', 'per second', [900, 1_234_567]), []);
    expect(table).toBe('| Raft | bare |\n| --- | --: |\n| idle | 1,230,000 |\n');
  });

  it.each([
    ['a higher rate', 'per second', [200, 190, 50], [100, 99, 98], '200 | 100 | 2.00'],
    ['a shorter time', 'ms', [500], [1_500], '500 ms | 1.50 s | 3.00'],
    ['a lower rate', 'per second', [80, 79, 78], [100, 99, 20], '80.0 | 100 | **0.80 slower**'],
    ['a longer time', 'ms', [200], [100], '200 ms | 100 ms | **0.50 slower**'],
    ['more memory', 'bytes', [2_097_152], [1_048_576], '2.00 MiB | 1.00 MiB | **0.50 larger**'],
    ['a small loss as noise', 'per second', [95], [100], '95.0 | 100 | 0.95'],
    ['one lucky turn as noise', 'per second', [80], [100, 79, 70], '80.0 | 100 | 0.80'],
    ['a missing figure', 'ms', [1], [], '1.00 ms | – | –'],
  ] as const)('reports %s', (_, unit, current, earlier, cells) => {
    const table = figureTable('Raft', results('new', unit, current), [
      results('old', unit, earlier),
    ]);
    expect(table).toContain(`| idle: bare | ${cells} |\n`);
  });
});
