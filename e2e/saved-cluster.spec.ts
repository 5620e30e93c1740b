import { storyLink } from '../src/course/testing/homework.ts';
import { openLink, savePicture } from './cluster.ts';
import { expect, test } from './fixtures.ts';

const SPLIT = `# Split (ends 1 s)
on raft
100 ms c1 put x=1
500 ms partition n1 n2
520 ms c1 put colour=ultramarine-blue
600 ms crash n5
`;

/** Runs in the page. Returns the width of each single line of text in an SVG image. */
const measureLines = (svg: Element) =>
  [...svg.querySelectorAll('text')]
    .filter((text) => text.querySelector('[x], [dy]') === null)
    .map((text) => ({
      words: text.textContent.replace(/\s/g, ' '),
      width: text.getBoundingClientRect().width,
    }));

test('the saved cluster needs nothing that librsvg or LibreOffice ignores', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLink(page, (await storyLink(SPLIT)).replace('t=0', 't=0.74'));
  const file = (await savePicture(page, 'Cluster as SVG')).toString();
  const shown = await page.locator('main svg[data-mesh]').evaluate(measureLines);

  // LibreOffice paints a halo over its text, and librsvg lets a value overflow and draws no timer's ring.
  expect(file).not.toMatch(/paint-order|textLength|pathLength/);
  // LibreOffice reads only the first font, and sets a weight such as 680 as regular.
  expect(file.match(/font-family="[^,"]*/g)).toEqual(['font-family="Arial']);
  expect(file).not.toMatch(/font-weight="(?!bold|normal|700)/);
  // It drops a space beside a tspan, and both programs misplace a narrowed line that is centred.
  expect(file).not.toMatch(/ <tspan|<\/tspan> /);
  const narrowed = file.match(/<text[^>]* scale\([^>]*>/g);
  expect(narrowed.filter((tag) => !tag.includes('text-anchor="start"'))).toEqual([]);

  await page.goto('about:blank');
  await page.setContent(file);
  const leader = page.locator('text', { hasText: /^Leader$/ });
  await expect(leader.first()).toHaveAttribute('fill', 'none');
  await expect(leader.nth(1)).toHaveAttribute('stroke', 'none');
  await expect(page.locator('text:not([fill="none"])[stroke^="rgb"]')).toHaveCount(0);
  const saved = await page.locator('svg svg').evaluate(measureLines);
  expect(saved.length).toBeGreaterThan(15);
  for (const { width, words } of saved) {
    const widths = shown.filter((line) => line.words === words).map((line) => line.width);
    expect.soft(width, words).toBeLessThanOrEqual(1.02 * Math.max(...widths) + 1);
  }
});
