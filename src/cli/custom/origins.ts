import { SourceMap } from 'node:module';
import type { BundleLineSegment, Origins } from '../../sandbox/native/locate.ts';

/** Decodes a bundle's source map. Installed packages are left out, so that errors point to the user's own call. */
export const originsOf = (code: string, sourceMap: string): Origins => {
  const map = new SourceMap(JSON.parse(sourceMap));
  const files = map.payload.sources.filter((file) => !file.includes('node_modules/'));
  const lines = code.split('\n').map((text, line) =>
    [...text.matchAll(/[\w$]+|\S/g)].flatMap(({ index }): BundleLineSegment[] => {
      const entry = map.findEntry(line, index);
      if (!('originalSource' in entry)) return [];
      const file = files.indexOf(entry.originalSource);
      const startsHere = entry.generatedLine === line && entry.generatedColumn === index;
      return startsHere && file >= 0
        ? [[index + 1, file, entry.originalLine + 1, entry.originalColumn + 1]]
        : [];
    }),
  );
  return { files, lines };
};
