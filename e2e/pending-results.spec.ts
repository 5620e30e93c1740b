import type { Page } from '@playwright/test';
import { courseAddress, readCourseAddress } from '../src/course/address.ts';
import { createAssignment } from '../src/course/course.ts';
import { openDockTab, openLink } from './cluster.ts';
import { button, download } from './course-steps.ts';
import { expect, test } from './fixtures.ts';

/**
 * Holds every render that an input does not cause directly, so that no asynchronous result appears.
 * React schedules these renders through a port. Returns the function that releases them.
 */
const holdResults = async (page: Page): Promise<() => Promise<void>> => {
  const release = await page.evaluateHandle(() => {
    const { postMessage } = MessagePort.prototype;
    const held: MessagePort[] = [];
    MessagePort.prototype.postMessage = function (...args) {
      if (args[0] === null) held.push(this);
      else postMessage.apply(this, args);
    };
    return () => {
      MessagePort.prototype.postMessage = postMessage;
      for (const port of held) port.postMessage(null);
    };
  });
  return () => release.evaluate((run) => run());
};

test('Share never offers the previous link under a new label', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1.5');
  await button(page, 'Share').click();
  await page.getByRole('radio', { name: 'At this moment' }).check();
  await expect(page.getByLabel('Link to this moment')).toHaveValue(/t=1\.5/);
  const release = await holdResults(page);
  const radio = page.getByRole('radio', { name: 'From the start' });
  await radio.check();
  const copyable = await button(page, 'Copy').evaluate((copy: HTMLButtonElement) => {
    const field = copy.parentElement!.querySelector('input')!;
    return copy.disabled && field.ariaLabel === 'Link to this moment' ? '' : field.value;
  });
  expect(copyable).not.toContain('t=1.5');
  await release();
  expect(await page.getByLabel('Link from the start').inputValue()).not.toContain('t=1.5');
  await expect(button(page, 'Copy')).toBeEnabled();
  await expect(radio).toBeFocused();
});

test('an assignment’s link and export include an edit that is still loading', async ({ page }) => {
  const assignment = createAssignment('Week 1', ['#/challenge/lost-write']);
  await page.goto(`./${courseAddress(assignment, 'edit')}`);
  const field = page.getByLabel('Link for students');
  await expect(field).toBeVisible();
  await holdResults(page);
  await page.getByRole('textbox', { name: 'Title', exact: true }).fill('Week 2');
  await button(page, 'New assignment').click();
  expect(readCourseAddress(await field.inputValue()).title).toBe('Week 2');
  const file = await download(page, () => button(page, 'Course text file').click());
  expect(String(file.buffer)).toContain('# Assignment: Week 2');
});

test('a comparison’s link includes an action that is still being simulated', async ({ page }) => {
  await page.goto('./#/compare/calm/raft,primary-backup?seeds=1..1');
  await expect(button(page, 'Play all')).toBeVisible();
  await holdResults(page);
  await button(page, 'Crash leader').click();
  await button(page, 'Share').click();
  await expect(page).toHaveURL(/did=/);
});

test('a drag moves a message’s arrival even if no move has been drawn', async ({ page }) => {
  await openLink(page, '#/raft/wrong-side?t=1.284');
  await openDockTab(page, 'Space-time');
  await button(page, /^Next message;/).click();
  const handle = page.getByRole('slider', { name: /^Arrival of/ });
  await handle.hover();
  await page.mouse.down();
  // In one task, so that nothing is rendered in between.
  await handle.evaluate((element) => {
    const clientX = element.getBoundingClientRect().right + 30;
    for (const type of ['pointermove', 'pointerup'])
      element.dispatchEvent(new PointerEvent(type, { clientX, bubbles: true }));
  });
  await expect(page.locator('#branches [aria-current="true"]')).toHaveText(/arrives at/);
});

test('the first message selected is a visible one, even before the diagram’s first frame', async ({
  page,
}) => {
  await openLink(page, '#/raft/wrong-side?t=1.284');
  await page.evaluate(() =>
    new MutationObserver((_, observer) => {
      const next = document.querySelector<HTMLElement>('[aria-label^="Next message;"]');
      if (next === null) return;
      observer.disconnect();
      next.click();
    }).observe(document.body, { childList: true, subtree: true }),
  );
  await openDockTab(page, 'Space-time');
  await expect(page.getByRole('slider', { name: /^Arrival of/ })).toBeInViewport();
});
