import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../command.ts';
import { packageRoot } from '../package-info.ts';
import { whyBuild } from './freshness.mjs';

/** In a checkout, builds the site unless it is current. An installed package is already built. */
export const buildSiteIfStale = (log: (text: string) => void): void => {
  if (!existsSync(join(packageRoot, 'vite.config.ts'))) return;
  const reason = whyBuild(packageRoot);
  if (reason === undefined) return;
  log(`Building the site first: ${reason}.\n`);
  const { status } = spawnSync(
    process.execPath,
    ['node_modules/vite/bin/vite.js', 'build', '--logLevel=error'],
    {
      cwd: packageRoot,
      env: { ...process.env, NODE_ENV: 'production' },
      stdio: ['ignore', 'ignore', 'inherit'],
    },
  );
  if (status !== 0)
    throw new UsageError('The site could not be built. Run "npm run build" to see why.');
};
