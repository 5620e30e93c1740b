import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { compareMarks } from './compare-marks.testing.ts';

const filesIn = (folder: string) =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.ts'))
    .map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8')]);

const examplesIn = (page: string) =>
  [...readFileSync(page, 'utf8').matchAll(/^```ts\n(.*?)^```/gms)].map(([, code]) => [page, code]);

it.each([
  ...filesIn('src/examples/machines'),
  ...filesIn('src/examples'),
  ...examplesIn('src/docs/write-a-protocol.md'),
])('marks every step of %s exactly', async (_, source) => {
  const counts = await compareMarks(source, [1, 2]);
  expect(counts).toMatchObject({ enclosing: 0, wrong: 0, untraced: 0, states: ['exact'] });
  expect(counts.exact).toBeGreaterThan(10);
});
