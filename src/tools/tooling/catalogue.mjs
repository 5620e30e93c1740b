/**
 * A Vite plugin that generates the library's catalogue on first import.
 */
import { execFile } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from './process.mjs';

/** Measures the protocols in one process per core, and returns the entries in library order. */
async function measureAll() {
  const parts = availableParallelism();
  const lists = await Promise.all(
    Array.from({ length: parts }, async (_, part) => {
      const words = [
        '--import',
        'tsx',
        join(root, 'src/tools/catalogue.ts'),
        `${part}`,
        `${parts}`,
      ];
      const options = { cwd: root, maxBuffer: 64 * 1024 * 1024 };
      const { stdout } = await promisify(execFile)(process.execPath, words, options);
      return /** @type {unknown[]} */ (JSON.parse(stdout)); // the output of src/tools/catalogue.ts
    }),
  );
  const count = lists.reduce((sum, list) => sum + list.length, 0);
  return Array.from(
    { length: count },
    (_, place) => lists[place % parts]?.[Math.floor(place / parts)],
  );
}

/** @returns {import('vite').Plugin} */
export const catalogue = () => ({
  name: 'quorate:catalogue',
  resolveId: { filter: { id: /^virtual:catalogue$/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /^\0virtual:catalogue$/ },
    handler: async () => `export const catalogue = ${JSON.stringify(await measureAll())};`,
  },
});
