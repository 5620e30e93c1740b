/**
 * Vite gives each chunk a table of the files that its lazy imports preload. File names hold hashes, which compress
 * badly, so these tables are a noticeable part of a first visit.
 */
import type { Plugin, Rolldown } from 'vite';
import { reachable } from './merge-chunks.ts';

type Chunk = Pick<Rolldown.OutputChunk, 'fileName' | 'name' | 'isEntry' | 'imports'>;

const TABLE = /^const __vite__mapDeps=.*m\.f=(\[.*?\]).*$/m;

/** Lists the scripts that the page has loaded by the time that a chunk runs: its own imports and those of the entry. */
export const loadedWith = (chunks: readonly Chunk[], fileName: string): ReadonlySet<string> => {
  const entries = chunks.filter(({ isEntry, name }) => isEntry && name === 'index');
  return reachable(
    [fileName, ...entries.map((entry) => entry.fileName)],
    (file) => chunks.find((chunk) => chunk.fileName === file)?.imports ?? [],
  );
};

/**
 * Moves a chunk's table to its end, keeping its line numbers. Most lazy imports are there, and gzip shortens a repeated
 * name only within 32 KiB. A function declaration can be called from the code above it.
 */
export const withTableLast = (code: string): string => {
  const [, files] = TABLE.exec(code) ?? [];
  return files === undefined
    ? code
    : `${code.replace(TABLE, '')}\nfunction __vite__mapDeps(e){return e.map(e=>${files.replaceAll('"', '`')}[e])}`;
};

const WRAPPED_IMPORT =
  /async\(\)=>\{let(\{[\w$:,]+\})=await (import\(`[^`]+`\)(?:\.then\(\w=>\w\.[\w$]+\))?);return\1\}/g;

/** Removes the wrapper with which Vite tells the bundler which exports a lazy import uses. Minified code no longer needs it. */
export const withPlainImports = (code: string): string => code.replace(WRAPPED_IMPORT, '()=>$2');

/** Returns the Vite plugins that leave loaded scripts out of the tables, and put the tables where they compress best. */
export const lazyDependencies = (): Plugin[] => {
  let chunks: readonly Chunk[] = [];
  const resolveDependencies = (_: string, files: string[], host: { hostId: string }): string[] => {
    if (!host.hostId.endsWith('.js')) return files;
    const loaded = loadedWith(chunks, host.hostId);
    return files.filter((file) => !loaded.has(file));
  };
  return [
    {
      name: 'quorate:lazy-dependencies',
      config: () => ({ build: { modulePreload: { resolveDependencies } } }),
      generateBundle(_, bundle) {
        chunks = Object.values(bundle)
          .filter((file) => file.type === 'chunk')
          .map(({ fileName, name, isEntry, imports }) => ({ fileName, name, isEntry, imports }));
      },
    },
    {
      name: 'quorate:lazy-dependencies-last',
      generateBundle: {
        order: 'post',
        handler(_, bundle) {
          for (const file of Object.values(bundle))
            if (file.type === 'chunk') file.code = withTableLast(withPlainImports(file.code));
        },
      },
    },
  ];
};
