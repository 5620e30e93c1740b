/**
 * Mutation testing: injects each listed bug into a copy of the source and reports those that no test catches.
 */

import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Argument } from 'commander';
import { parseScriptArguments } from '../cli/script-arguments.ts';
import { exitOnOutputError } from '../cli/standard-output.ts';
import type { PlantedFault } from './faults/fault.ts';
import { faults } from './faults/list.ts';
import { runTests } from './faults/run-tests.ts';
import { linkPath } from './tooling/link-path.ts';

exitOnOutputError();

const root = fileURLToPath(new URL('../..', import.meta.url));
const copy = join(root, '.cache', 'faults');

const words = parseScriptArguments(
  'faults',
  'Injects bugs into a copy of the source and reports those that no test catches.',
  new Argument('[filters...]', 'parts of a fault name or path (default: all)'),
);
const chosen = faults.filter(({ name, file, tests }) => {
  const text = [name, file, ...('title' in tests ? Object.values(tests) : [])].join(' ');
  return words.length === 0 || words.some((word) => text.includes(word));
});

rmSync(copy, { recursive: true, force: true });
mkdirSync(copy, { recursive: true });
const files = readdirSync(root, { withFileTypes: true }).filter(
  (each) => each.isFile() && !each.name.startsWith('.'),
);
for (const name of ['src', 'public', 'e2e', ...files.map((each) => each.name)]) {
  cpSync(join(root, name), join(copy, name), { recursive: true });
}
linkPath(join(root, 'node_modules'), join(copy, 'node_modules'));
// Only the failure matters, so skip the slow search for a minimal example.
writeFileSync(
  join(copy, 'no-shrinking.ts'),
  "import fc from 'fast-check';\nfc.configureGlobal({ endOnFailure: true });\n",
);
writeFileSync(
  join(copy, 'vitest.config.ts'),
  `import { mergeConfig } from 'vite';
import base from './vite.config.ts';
export default mergeConfig(base, { test: { setupFiles: ['./no-shrinking.ts'] } });
`,
);

/** Returns why a fault was not caught, or null if it was. */
const whyMissed = async (fault: PlantedFault): Promise<string | null> => {
  const { file, find, replace } = fault;
  const path = join(copy, file);
  const original = readFileSync(path, 'utf8');
  if (original.split(find).length !== 2)
    return 'its pattern does not occur exactly once in the file';
  writeFileSync(
    path,
    original.replace(find, () => replace),
  );
  const result = await runTests(copy, [fault]);
  writeFileSync(path, original);
  if (result === 'failed') return null;
  return result === 'passed' ? 'no test fails' : result;
};

const say = (text: string): void => void process.stdout.write(`${text}\n`);

if (chosen.length === 0) {
  say(`No fault has ${words.join(' or ')} in its name or path.`);
  process.exitCode = 2;
} else if ((await runTests(copy, chosen)) !== 'passed') {
  say('The tests fail without any fault: fix them first.');
  process.exitCode = 2;
} else {
  let caught = 0;
  for (const fault of chosen) {
    const why = await whyMissed(fault);
    if (why === null) caught += 1;
    say(`${why === null ? 'caught ' : 'ESCAPED'} ${fault.name}${why === null ? '' : `: ${why}`}`);
  }
  const score = Math.floor((caught * 100) / Math.max(1, chosen.length));
  say(`${caught} of ${chosen.length} faults caught: ${score} %`);
  if (caught < chosen.length) process.exitCode = 1;
}
