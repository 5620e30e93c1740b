import { expect, test } from '@playwright/test';
import { measureFirstLoad } from '../src/tools/bench/first-load.ts';
import { buildFolder } from './host.ts';

test('the page, scripts and styles of the first load stay under 160 KiB gzipped', async () => {
  const files = (await measureFirstLoad(buildFolder)).filter(
    ({ path }) => !path.endsWith('.woff2'),
  );
  expect(files.length).toBeGreaterThan(2);
  expect(files.reduce((sum, { gzippedBytes }) => sum + gzippedBytes, 0)).toBeLessThan(160 * 1024);
});
