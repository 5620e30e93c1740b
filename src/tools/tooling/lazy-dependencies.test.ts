import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { withoutPreloads } from '../../standalone/link-modules.ts';
import { loadedWith, withPlainImports, withTableLast } from './lazy-dependencies.ts';

const TABLE =
  'const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./a-1.js","./b-2.css"])))=>i.map(i=>d[i]);';
const CODE = 'JSON.stringify(__vite__mapDeps([1,0]));';

it('counts the imports of a chunk and of the page as loaded, but not those of the worker', () => {
  const chunk = (name: string, imports: string[] = []) => ({
    name,
    fileName: name,
    isEntry: name === 'index' || name === 'worker',
    imports,
  });
  const chunks = [
    chunk('index', ['engine']),
    chunk('worker', ['search']),
    chunk('stage', ['kit']),
    chunk('kit', ['words']),
  ];
  expect(loadedWith(chunks, 'stage')).toEqual(
    new Set(['index', 'engine', 'stage', 'kit', 'words']),
  );
});

it('lists the same files from the end of a chunk, and keeps its line numbers', () => {
  const moved = withTableLast(`${TABLE}\n${CODE}`);
  expect(runInNewContext(moved)).toBe('["./b-2.css","./a-1.js"]');
  expect(moved.split('\n').slice(0, 2)).toEqual(['', CODE]);
});

it('leaves a table that an exported page can remove', () => {
  expect(withoutPreloads(withTableLast(`${TABLE}\n${CODE}`))).toBe('\nJSON.stringify([]);');
});

it('leaves a chunk without lazy imports as it is', () => {
  expect(withTableLast('export{}')).toBe('export{}');
});

it('unwraps a lazy import only if the wrapper returns the same exports', () => {
  const wrap = (result: string): string =>
    `async()=>{let{Help:e}=await import(\`./a.js\`).then(e=>e.t);return${result}}`;
  expect(withPlainImports(wrap('{Help:e}'))).toBe('()=>import(`./a.js`).then(e=>e.t)');
  expect(withPlainImports(wrap('{default:e}'))).toBe(wrap('{default:e}'));
});
