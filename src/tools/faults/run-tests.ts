import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { BROWSER_VARIABLE, findBrowser } from '../tooling/browser.mjs';
import { tallyPlaywright, tallyVitest } from '../tooling/tally.mjs';
import { TIER_VARIABLE } from '../tooling/tiers.mjs';
import type { BrowserTest, PlantedFault, SharedTest } from './fault.ts';

/** How a run of tests ended. Only a failed test catches a fault. */
export type TestResult = 'passed' | 'failed' | 'the build fails' | 'its tests do not run';

type Environment = Readonly<Record<string, string>>;

const REPORT = 'report.json';
const SHARDS = 'src/protocols/testing/every-folder/shards/';
const VITEST = [
  'node_modules/vitest/vitest.mjs',
  'run',
  '--bail=1',
  '--experimental.fsModuleCache',
];

const escapePattern = (text: string): string => text.replace(/[^\w\s]/g, '\\$&');

const succeeds = (folder: string, args: readonly string[], env: Environment = {}): boolean =>
  spawnSync(process.execPath, args, {
    cwd: folder,
    // A fault's tests may be in either tier.
    env: { ...process.env, [TIER_VARIABLE]: undefined, ...env },
    stdio: 'ignore',
  }).status === 0;

/** Judges a runner by its report, because it also exits with an error if a file does not load or nothing is selected. */
export const judgeReport = (
  hasSucceeded: boolean,
  { failed = 0, passed = 0 }: { readonly failed?: number; readonly passed?: number },
): TestResult => {
  if (failed > 0) return 'failed';
  return hasSucceeded && passed > 0 ? 'passed' : 'its tests do not run';
};

const runReported = (
  folder: string,
  args: readonly string[],
  env: Environment,
  tally: typeof tallyVitest | typeof tallyPlaywright,
): TestResult => {
  const path = join(folder, REPORT);
  rmSync(path, { force: true });
  const hasSucceeded = succeeds(folder, [...args, '--reporter=json'], env);
  return judgeReport(
    hasSucceeded,
    existsSync(path) ? tally(JSON.parse(readFileSync(path, 'utf8'))) : {},
  );
};

const runShared = (folder: string, tests: readonly SharedTest[]): TestResult => {
  const protocols = [...new Set(tests.map(({ protocol }) => protocol))];
  const names = tests.map(
    ({ protocol, shared, title }) =>
      `^${protocol} ${escapePattern(shared)} .*${escapePattern(title)}`,
  );
  // A single protocol is dealt to the first shard.
  const shards = protocols.length === 1 ? `${SHARDS}1.test` : SHARDS;
  return runReported(
    folder,
    [...VITEST, shards, '-t', names.join('|'), `--outputFile=${REPORT}`],
    {
      QUORATE_PROTOCOLS: protocols.join(),
      QUORATE_SHARED: tests.map(({ shared }) => shared).join(),
    },
    tallyVitest,
  );
};

const runBrowser = async (folder: string, tests: readonly BrowserTest[]): Promise<TestResult> => {
  if (!succeeds(folder, ['node_modules/vite/bin/vite.js', 'build'])) return 'the build fails';
  return runReported(
    folder,
    [
      ...[
        'node_modules/@playwright/test/cli.js',
        'test',
        '--config=e2e/playwright.config.ts',
        '-x',
      ],
      ...tests.map(({ spec }) => spec),
      ...['--grep', tests.map(({ title }) => escapePattern(title)).join('|')],
    ],
    {
      [BROWSER_VARIABLE]: (await findBrowser()).executable,
      PLAYWRIGHT_JSON_OUTPUT_FILE: join(folder, REPORT),
    },
    tallyPlaywright,
  );
};

/** Runs the tests of some faults in a copy of the repository, up to the first that does not pass. */
export const runTests = async (
  folder: string,
  faults: readonly PlantedFault[],
): Promise<TestResult> => {
  const filters = faults.flatMap(({ tests }) => ('title' in tests ? [] : tests));
  const shared = faults.flatMap(({ tests }) => ('shared' in tests ? tests : []));
  const browser = faults.flatMap(({ tests }) => ('spec' in tests ? tests : []));
  // A fault in the engine can fail a unit test's file while that sets up its runs.
  if (filters.length > 0 && !succeeds(folder, [...VITEST, ...new Set(filters)])) return 'failed';
  const result = shared.length > 0 ? runShared(folder, shared) : 'passed';
  return result === 'passed' && browser.length > 0 ? runBrowser(folder, browser) : result;
};
