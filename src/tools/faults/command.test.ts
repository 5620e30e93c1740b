import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

it('injects a fault that the tests catch', async () => {
  const command = fileURLToPath(new URL('../faults.ts', import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, [
    ...['--import', import.meta.resolve('tsx'), command],
    'events of one time in any order',
  ]);
  expect(stdout).toContain('1 of 1 faults caught: 100 %');
});
