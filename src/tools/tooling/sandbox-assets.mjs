/** What runs inside the two sandboxes is built once, and not on each user's computer. */
import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { root } from './process.mjs';

/** In a process of its own, because this file also runs where Node cannot import TypeScript. */
const PRINT_ASSETS =
  'console.log(JSON.stringify(await (await import(process.argv[1])).loadAssets()))';

/**
 * Returns the plugin that replaces each module which builds a sandbox's assets by its result.
 * @returns {import('rolldown').Plugin}
 */
export function sandboxAssets() {
  return {
    name: 'quorate:sandbox-assets',
    load: {
      filter: { id: /[/\\]src[/\\]sandbox[/\\](lab|protocol)[/\\]assets\.ts$/ },
      handler(id) {
        const json = execFileSync(
          process.execPath,
          ['--import=tsx', '--input-type=module', '--eval', PRINT_ASSETS, pathToFileURL(id).href],
          { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 24 },
        );
        return `export const loadAssets = async () => (${json});`;
      },
    },
  };
}
