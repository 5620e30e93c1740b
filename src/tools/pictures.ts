/* Makes the manual's and the library's pictures and the README's animation from the built site. Arguments select them by name. */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitOnOutputError } from '../cli/standard-output.ts';
import { withBrowser } from './bench/browser.ts';
import { recordAnimation } from './pictures/animation.ts';
import { drawLibraryPictures } from './pictures/library.ts';
import { SCENES } from './pictures/scenes.ts';
import { root } from './tooling/process.mjs';

exitOnOutputError();

const site = join(root, 'dist');
const known = [...Object.keys(SCENES), 'library', 'animation'];
const names = process.argv.length > 2 ? process.argv.slice(2) : known;
if (!existsSync(site) || names.some((name) => !known.includes(name))) {
  console.error(`Usage: npm run build && npm run pictures -- [${known.join(' | ')}]...`);
  process.exit(2);
}

await withBrowser(site, async (browser, baseURL) => {
  for (const name of names) {
    if (name === 'library') {
      await drawLibraryPictures(browser, baseURL);
      continue;
    }
    const scene = SCENES[name];
    const page = await browser.newPage({
      baseURL,
      // Help.module.css reserves this shape.
      viewport: { width: 1_200, height: 750 },
      serviceWorkers: 'block',
      reducedMotion: scene ? 'reduce' : 'no-preference',
    });
    page.setDefaultTimeout(120_000);
    const file = scene ? `src/docs/pictures/${name}.webp` : '.github/free-play.gif';
    if (scene) {
      await scene(page);
      // Figures and verdicts follow the stage.
      await page.waitForTimeout(4_000);
      await page
        .getByText('Checking')
        .filter({ visible: true })
        .first()
        .waitFor({ state: 'hidden' });
      const session = await page.context().newCDPSession(page);
      const { data } = await session.send('Page.captureScreenshot', {
        format: 'webp',
        quality: 42,
      });
      writeFileSync(join(root, file), data, 'base64');
    } else await recordAnimation(page, join(root, file));
    await page.close();
    console.log(`Wrote ${file}`);
  }
});
