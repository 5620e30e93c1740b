/** A Vite plugin that gives the page's type checker the declarations of the kit and of XState. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { root, runTool, ToolingError } from './process.mjs';

type Files = readonly (readonly [path: string, text: string])[];

const readDeclarations = (folder: string, packageName: string): Files =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.d.ts'))
    .sort()
    .map((path) => [
      `/${packageName}/${path.replaceAll('\\', '/')}`,
      readFileSync(join(folder, path), 'utf8'),
    ]);

const compileKit = async (): Promise<Files> => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-types-'));
  const project = join(root, 'src', 'tools', 'tooling', 'tsconfig.kit.json');
  try {
    if ((await runTool('typescript', 'tsc', ['--project', project, '--outDir', folder])) !== 0)
      throw new ToolingError('The kit’s declarations could not be compiled.');
    return readDeclarations(folder, 'quorate');
  } finally {
    rmSync(folder, { recursive: true });
  }
};

/** Returns the plugin that provides `virtual:kit-types`. */
export const kitTypes = (): Plugin => ({
  name: 'quorate:kit-types',
  resolveId: { filter: { id: /^virtual:kit-types$/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /^\0virtual:kit-types$/ },
    async handler() {
      const xstate = join(root, 'node_modules', 'xstate', 'dist', 'declarations', 'src');
      const files = [...(await compileKit()), ...readDeclarations(xstate, 'xstate')];
      return `export const kitTypes = ${JSON.stringify(files)};`;
    },
  },
});
