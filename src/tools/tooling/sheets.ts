/** Extracts the revision sheets at build time, so that a page shows one without loading the READMEs. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { parseSheet } from '../../course/sheets/parse-sheet.ts';
import type { RevisionSheet } from '../../course/sheets/sheet.ts';
import { root } from './process.mjs';

const folder = join(root, 'src', 'protocols');

/** Reads the sheet of every built-in protocol that has one, by the protocol's ID. */
export const readSheets = (onRead?: (file: string) => void): ReadonlyMap<string, RevisionSheet> =>
  new Map(
    readdirSync(folder)
      .sort()
      .flatMap((id) => {
        const file = join(folder, id, 'README.md');
        if (!existsSync(file)) return [];
        onRead?.(file);
        const parsed = parseSheet(readFileSync(file, 'utf8'));
        return parsed === null ? [] : [[id, parsed.sheet] as const];
      }),
  );

/** Returns the plugin that provides `virtual:sheets`. */
export const sheets = (): Plugin => ({
  name: 'quorate:sheets',
  resolveId: { filter: { id: /^virtual:sheets$/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /^\0virtual:sheets$/ },
    handler() {
      const json = JSON.stringify([...readSheets((file) => this.addWatchFile(file))]);
      return `export const sheets = new Map(JSON.parse(${JSON.stringify(json)}));`;
    },
  },
});
