/** What runs inside the sandbox of users' protocols is built once, and not on each user's computer. */
import { execFileSync } from 'node:child_process';
import { root } from './process.mjs';

/** In a process of its own, because this file also runs where Node cannot import TypeScript. */
const PRINT_ASSETS = `import { loadAssets } from './src/sandbox/protocol/assets.ts';
console.log(JSON.stringify(await loadAssets()));`;

/**
 * Returns the plugin that replaces the module which builds the sandbox's assets by its result.
 * @returns {import('rolldown').Plugin}
 */
export function sandboxAssets() {
  return {
    name: 'quorate:sandbox-assets',
    load: {
      filter: { id: /[/\\]src[/\\]sandbox[/\\]protocol[/\\]assets\.ts$/ },
      handler() {
        const json = execFileSync(
          process.execPath,
          ['--import=tsx', '--input-type=module', '--eval', PRINT_ASSETS],
          { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 24 },
        );
        return `export const loadAssets = async () => (${json});`;
      },
    },
  };
}
