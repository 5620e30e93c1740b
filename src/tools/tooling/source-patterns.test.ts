import { join } from 'node:path';
import { build } from 'vite';
import { expect, it } from 'vitest';
import { root } from './process.mjs';
import { sourcePatterns } from './source-patterns.mjs';

const buildWithPatterns = (...patterns: readonly string[]) => {
  const { sources, requireMatches } = sourcePatterns();
  sources(...patterns);
  return build({
    configFile: false,
    logLevel: 'silent',
    plugins: [requireMatches],
    build: { ssr: join(root, 'src/tools/measure/changes.ts'), write: false },
  });
};

it('builds when every pattern matches a module', async () => {
  await expect(buildWithPatterns('tools/measure/[^/]+')).resolves.toHaveProperty('output');
});

it('fails the build and names a pattern without a match, even if its neighbour has one', async () => {
  await expect(buildWithPatterns('tools/measure/changes', 'tools/moved')).rejects.toThrow(
    'No module matches tools/moved.',
  );
});
