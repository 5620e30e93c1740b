import { expect, it } from 'vitest';
import { findWorkerProblems } from './worker-entry.ts';

const chunk = (name: string, moduleIds: string[], imports: string[] = []) => ({
  name,
  fileName: name,
  isEntry: name === 'worker' || name === 'index',
  moduleIds,
  imports,
  dynamicImports: name === 'worker' ? ['judge'] : [],
});

const bundle = (importOfJudge: string) => [
  chunk('index', ['/src/main.tsx'], ['engine']),
  chunk('worker', ['/src/worker.ts'], ['engine']),
  chunk('engine', ['/src/sim/run/run.ts']),
  chunk('stage', ['/src/check/history.ts', '/src/stage/Stage.tsx']),
  chunk('judge', ['/src/check/run/judge-run.ts'], [importOfJudge]),
];

it('lets the worker share a chunk with the page', () => {
  expect(findWorkerProblems(bundle('engine'))).toEqual([]);
});

it('reports a lazily loaded chunk of the worker that imports a component', () => {
  expect(findWorkerProblems(bundle('stage'))).toEqual([
    'judge imports stage, which holds /src/stage/Stage.tsx.',
  ]);
});

it('reports an import of the worker’s own entry, which would answer every call twice', () => {
  expect(findWorkerProblems(bundle('worker'))).toEqual(['judge imports the entry worker.']);
});
