import { createHash } from 'node:crypto';
import decodeQr from 'jsqr';
import { encodeLink } from '../src/scenario/links/encode-link.ts';
import { openLink } from './cluster.ts';
import { expect, test } from './fixtures.ts';

/** Opens Share for a story whose captions do not compress, and returns its link. */
const share = async (page, captionCount) => {
  const captions = Array.from({ length: captionCount }, (_, index) => ({
    atMicros: index * 1000,
    text: createHash('sha512').update(String(index)).digest('base64'),
  }));
  const scenario = {
    protocol: 'raft',
    seed: 1,
    nodes: 3,
    clients: [],
    script: [],
    untilMicros: 1e6,
    captions,
  };
  await openLink(page, encodeLink({ scenario, atMicros: 0, eventCount: null }, []).hash);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'QR code', exact: true }).click();
  await page.getByRole('radio', { name: 'At this moment' }).check();
  return page.getByLabel('Link to this moment').inputValue();
};

/** Decodes the code from a screenshot, so at the size at which it is displayed. */
const scan = async (within) => {
  const image = within.getByRole('img', { name: 'The link as a QR code' });
  const { pixels, width, height } = await image.evaluate(
    async (_, png) => {
      const shot = Object.assign(new Image(), { src: `data:image/png;base64,${png}` });
      await shot.decode();
      const { width, height } = shot;
      const context = new OffscreenCanvas(width, height).getContext('2d')!;
      context.drawImage(shot, 0, 0);
      return { pixels: context.getImageData(0, 0, width, height).data, width, height };
    },
    (await image.screenshot()).toString('base64'),
  );
  return decodeQr(pixels, width, height)?.data;
};

test('the QR code of a short link decodes in place', async ({ page }) => {
  const link = await share(page, 1);
  expect(await scan(page)).toBe(link);
});

test('the QR code of a long link decodes full screen', async ({ page }) => {
  const link = await share(page, 23);
  expect(link.length).toBeGreaterThan(2200);
  await page.getByRole('button', { name: 'Show QR code full screen' }).click();
  expect(await scan(page.getByRole('dialog', { name: 'QR code' }))).toBe(link);
});

test('a link beyond the capacity of a QR code is reported as too long', async ({ page }) => {
  await share(page, 40);
  await expect(page.getByText('This link is too long for a QR code.')).toBeVisible();
});
