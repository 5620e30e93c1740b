/**
 * `npm start` installs missing packages, builds the site unless it is current, and serves it. `--port` sets the
 * first port to try. It uses Node's argument parser because it runs before commander is installed.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { whyBuild } from '../../cli/site/freshness.mjs';
import {
  checkWritable,
  installWhatIsMissing,
  root,
  runMain,
  runTool,
  ToolingError,
} from './process.mjs';

const DEFAULT_PORT = '4173';

async function buildUnlessCurrent() {
  const reason = whyBuild(root);
  if (reason === undefined) {
    console.log('The site in dist is up to date.');
    return;
  }
  console.log(`Building the site: ${reason}. This can take up to a minute.`);
  // The default level would list several hundred files.
  const build = runTool('vite', 'vite', ['build', '--logLevel=warn'], {
    env: { NODE_ENV: 'production' },
  });
  if ((await build) !== 0)
    throw new ToolingError('The build failed; the message above says where.');
}

await runMain(async () => {
  const { values } = parseArgs({ options: { port: { type: 'string', default: DEFAULT_PORT } } });
  const port = Number(values.port);
  if (!Number.isInteger(port) || port < 1 || port > 65_535) {
    throw new ToolingError(`--port takes a whole number from 1 to 65535, not "${values.port}".`);
  }

  checkWritable();
  await installWhatIsMissing();
  await buildUnlessCurrent();
  // Imported late, because it needs the installed packages.
  const { serveFolder } = await import('../../cli/site/static-server.mjs');
  const { url } = await serveFolder({ folder: join(root, 'dist'), port });
  console.log(`\n  Quorate is running at  ${url}\n  Ctrl+C stops it.\n`);
});
