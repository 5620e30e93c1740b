import { mkdirSync, mkdtempSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { whyBuild } from '../../cli/site/freshness.mjs';
import { beginBuild } from './record-build.mjs';

let root = '';

const write = (path: string, text = 'changed') => {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
};

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quorate-freshness-'));
  for (const path of ['index.html', 'src/main.tsx', 'dist/index.html', 'dist/assets/main.js'])
    write(path, 'initial');
});

afterEach(() => rmSync(root, { recursive: true }));

it('a first build that was interrupted is not current', () => {
  beginBuild(root);
  expect(whyBuild(root)).toBe('no build has finished yet');
});

it('an edit made during the build needs another build', () => {
  const finish = beginBuild(root);
  write('src/main.tsx');
  finish();
  expect(whyBuild(root)).toBe('the source has changed');
});

describe('a finished build', () => {
  beforeEach(() => beginBuild(root)());

  it('stays current when only file times or tests change', () => {
    utimesSync(join(root, 'src/main.tsx'), 4e9, 4e9);
    write('src/main.test.ts');
    expect(whyBuild(root)).toBeUndefined();
  });

  it.each([
    'src/main.tsx',
    'src/docs/new.md',
    'public/robots.txt',
    'index.html',
    'package-lock.json',
    'vite.config.ts',
  ])('is stale after a change to %s', (path) => {
    write(path);
    expect(whyBuild(root)).toBe('the source has changed');
  });

  it('is stale after a source file is renamed', () => {
    renameSync(join(root, 'src/main.tsx'), join(root, 'src/page.tsx'));
    expect(whyBuild(root)).toBe('the source has changed');
  });

  it.each(['dist', 'dist/assets/main.js'])(
    'is stale if an interrupted build removed %s',
    (path) => {
      beginBuild(root);
      rmSync(join(root, path), { recursive: true });
      expect(whyBuild(root)).toBe('dist is incomplete or has changed');
    },
  );
});
