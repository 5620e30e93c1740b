/* A length in a CSS translation inside an SVG is wrong in a zoomed WebKit, unless `ui/svg-translate.ts` makes it. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { readSourceTree } from './source-tree.ts';

const folder = fileURLToPath(new URL('..', import.meta.url));

const files = readSourceTree(folder).filter(({ path }) => !/\.test\.|testing|^tools\//.test(path));

const pathsWith = (pattern: RegExp): readonly string[] =>
  files.flatMap(({ path, text }) => (pattern.test(text) ? path : []));

it('lets other code write a translation in pixels only for HTML elements', () => {
  expect(pathsWith(/translate(?:[XY]|3d)?(?:\(|:| =).*(?:\}|\d)px/)).toEqual([
    'panels/inspect/diagram/EventFlags.tsx',
    'panels/inspect/diagram/diagram-view.ts',
    'panels/run/outcomes/MovableActionLabel.tsx',
    'panels/run/outcomes/OutcomeTimeline.tsx',
    'panels/run/setup/use-map-node-drag.ts',
    'ui/place-menu.ts',
    'ui/svg-translate.ts',
  ]);
});

it('gives every group that Motion moves a template for its transform', () => {
  const groups = files.flatMap(({ text }) => text.match(/<(?:motion|m)\.g\b[^>]*>/g) ?? []);
  expect(groups).not.toEqual([]);
  expect(groups.filter((group) => !group.includes('transformTemplate'))).toEqual([]);
});

it('lets the styles of pictures translate by a length only HTML elements', () => {
  const sheets = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /^(stage|figures|panels\/inspect\/(figure|states))\/.*\.css$/.test(path))
    .filter((path) =>
      /translate\w*[:(][^;]*(?:var\(|\d(?:px|r?em))/.test(readFileSync(folder + path, 'utf8')),
    );
  expect(sheets).toEqual([
    'stage/by-hand/ByHandOverlay.module.css',
    'stage/messages/MessageCard.module.css',
  ]);
});
