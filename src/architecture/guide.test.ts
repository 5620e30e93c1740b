import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const source = new URL('..', import.meta.url);

it('names only files, folders and tests that exist in the guide to the architecture', () => {
  const guide = readFileSync(new URL('docs/architecture.md', source), 'utf8');
  const paths = [...guide.matchAll(/`([\w-]+\/[\w./-]+)`/g)].map(([, path]) => path);
  const exists = (path) =>
    [path, `${path}.ts`, `${path}.tsx`, `protocols/raft/${path}`].some((each) =>
      existsSync(new URL(each, source)),
    );
  expect(paths.length).toBeGreaterThan(10);
  expect(paths.filter((path) => !exists(path))).toEqual([]);
});
