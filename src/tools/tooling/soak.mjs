/**
 * `npm run soak` runs the unit tests with fresh seeds and far more random runs than `npm test`.
 * `npm run soak -- --seeds 500 --first 1 raft` sets the number of seeds, the first seed and the protocol.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { installWhatIsMissing, root, runMain, runTool, ToolingError } from './process.mjs';

const LARGEST_SEED = 1_000_000_000;

await runMain(async () => {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { seeds: { type: 'string', default: '2000' }, first: { type: 'string' } },
  });
  const seeds = Number(values.seeds);
  const first = Number(values.first ?? 1 + Math.floor(Math.random() * LARGEST_SEED));
  if (!Number.isInteger(seeds) || seeds < 1 || !Number.isInteger(first) || first < 0) {
    throw new ToolingError('--seeds and --first take whole numbers.');
  }
  const [protocol] = positionals;
  if (protocol !== undefined && !existsSync(join(root, 'src', 'protocols', protocol))) {
    throw new ToolingError(`There is no protocol ${protocol}.`);
  }
  await installWhatIsMissing();
  console.log(`Seeds ${first} to ${first + seeds - 1}.`);
  const narrowed = protocol === undefined ? [] : ['--testNamePattern', protocol];
  process.exitCode = await runTool(
    'vitest',
    'vitest',
    ['run', '--testTimeout=0', '--hookTimeout=0', ...narrowed],
    { env: { QUORATE_SEEDS: String(seeds), QUORATE_FIRST_SEED: String(first) } },
  );
});
