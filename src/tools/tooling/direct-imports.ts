import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';

const ENTRY_IMPORT = /^import \{([^}]+)\} from '([./]+\/narration\/)([\w-]+\.ts)';$/gm;
const RE_EXPORT = /^export \{([^}]+)\} from '\.\/(.+)';$/gm;

const valuesIn = (list = ''): string[] =>
  list
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '' && !name.startsWith('type '));

/** Replaces imports from narration's entry points by imports from the modules that they re-export. */
export const withDirectImports = (code: string, read: (specifier: string) => string): string =>
  code.replace(ENTRY_IMPORT, (_, names: string, folder: string, entry: string) => {
    const exported = [...read(folder + entry).matchAll(RE_EXPORT)];
    return valuesIn(names)
      .map((name) => {
        const source = exported.find(([, list]) =>
          valuesIn(list).includes(name.replace(/ as .*/, '')),
        );
        return `import { ${name} } from '${folder}${source?.[2] ?? entry}';`;
      })
      .join('\n');
  });

/**
 * A Vite plugin that bypasses narration's entry points. Chunks are planned from whole modules' imports, so one
 * name from an entry point would otherwise bring all of its modules into the first download.
 */
export const directImports = (): Plugin => ({
  name: 'quorate:direct-imports',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: { id: /\.tsx?$/, code: '/narration/' },
    handler: (code, id) =>
      withDirectImports(code, (specifier) => readFileSync(join(dirname(id), specifier), 'utf8')),
  },
});
