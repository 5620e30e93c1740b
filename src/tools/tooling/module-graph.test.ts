import { expect, it } from 'vitest';
import { createGraph, findScreenParts } from './module-graph.ts';

const moduleOf = (id: string, code: string, ...importedIds: string[]) => ({
  id,
  code,
  importedIds,
  isEntry: false,
  dynamicImporters: [],
  dynamicallyImportedIds: [],
});

const KIT = '/src/kit/index.ts';
const INTERNAL = '/src/kit/internal.ts';
const TOOLKIT = '/node_modules/es-toolkit/dist/math/index.mjs';

const BARRELS = [
  moduleOf(KIT, 'export { ms, quorum } from "./internal.ts";', INTERNAL),
  moduleOf(
    INTERNAL,
    'export {\n  milliseconds as ms,\n  seconds\n} from "./time.ts";\nexport { quorum } from "./quorum.ts";',
    '/src/kit/time.ts',
    '/src/kit/quorum.ts',
  ),
  moduleOf(TOOLKIT, 'import { sum } from "./sum.mjs";\nexport { sum };'),
];

const importsOf = (code: string, ...importedIds: string[]) =>
  createGraph([...BARRELS, moduleOf('/src/a/b.ts', code, ...importedIds)]).get('/src/a/b.ts')
    .importedIds;

it('follows a name through barrels and aliases to its module, and to no other', () => {
  expect(importsOf('import { ms as millis } from "../kit/index.ts";', KIT)).toEqual([
    '/src/kit/time.ts',
  ]);
  expect(importsOf('import { sum } from "es-toolkit/math";', TOOLKIT)).toEqual([
    '/node_modules/es-toolkit/dist/math/sum.mjs',
  ]);
});

it('does not take a name from another module for that of a barrel', () => {
  const code = 'import { ms } from "../kit/index.ts";\nimport { quorum } from "./own.ts";';
  expect(importsOf(code, KIT, '/src/a/own.ts')).toEqual(['/src/kit/time.ts', '/src/a/own.ts']);
});

it('keeps the whole barrel for a namespace import, or for a name that it does not list', () => {
  expect(importsOf('import * as kit from "../kit/index.ts";', KIT)).toEqual([KIT]);
  expect(importsOf('import { other } from "../kit/index.ts";', KIT)).toEqual([KIT]);
});

it('gives the modules on Windows IDs with forward slashes', () => {
  const graph = createGraph([moduleOf('C:\\src\\a.ts', '', 'C:\\src\\b.ts')]);
  expect(graph.get('C:/src/a.ts').importedIds).toEqual(['C:/src/b.ts']);
});

it('finds the module of each screen part, and refuses a part whose import is elsewhere', () => {
  const partsOf = (code: string) => findScreenParts(createGraph([moduleOf('/src/a/b.tsx', code)]));
  expect(
    partsOf(`const A = screenPart(async () => (await import("../A.tsx")).A);
      const B = lazyComponent(async () => (await import("./B.tsx")).B);`),
  ).toEqual(new Set(['/src/A.tsx']));
  expect(() =>
    partsOf('const A = screenPart(load);\nconst load = () => import("./A.tsx");'),
  ).toThrow('Write its import() inside the call');
});
