import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

it('the example in the manual is a built-in figure', () => {
  const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
  const example = /```ts\n(.+?)```/s.exec(read('../docs/write-a-figure.md'))?.[1] ?? 'no example';
  expect(read('../protocols/send-to-all/figure.ts')).toContain(example);
});
