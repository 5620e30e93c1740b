/* Presses only the blue button. */
import type { Locator, Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { buttonOf, captionOf } from './phases.ts';

const LAPTOP = { width: 1366, height: 657 };
const PATIENT = { timeout: 180_000 };

const DEVICES = [
  { name: 'a laptop', viewport: LAPTOP },
  { name: 'a phone', viewport: { width: 390, height: 664 } },
  { name: 'reduced motion', viewport: LAPTOP, isStill: true },
  { name: 'a slow processor', viewport: LAPTOP, slowdown: 4 },
];

const mainButtonOf = (page: Page): Locator => page.locator('[data-main-action]').first();

/** Keeps the workers that owe an answer in `busyWorkers`. Runs in the page. */
const watchWorkers = (): void => {
  const busyWorkers = new Set<Worker>();
  class WatchedWorker extends Worker {
    override postMessage(message: unknown): void {
      busyWorkers.add(this);
      this.addEventListener('message', () => busyWorkers.delete(this), { once: true });
      super.postMessage(message);
    }

    override terminate(): void {
      busyWorkers.delete(this);
      super.terminate();
    }
  }
  Object.assign(window, { busyWorkers, Worker: WatchedWorker });
};

for (const { isStill = false, name, slowdown = 1, viewport } of DEVICES)
  test.describe(`with ${name}`, () => {
    test.use({ viewport, contextOptions: { reducedMotion: isStill ? 'reduce' : 'no-preference' } });
    test.describe.configure({ timeout: 600_000 });

    test.beforeEach(async ({ context, page }) => {
      await page.addInitScript(watchWorkers);
      const browser = await context.newCDPSession(page);
      await browser.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
    });

    /** Waits for a label. Without motion, that takes presses of Next. */
    const reach = (button: Locator, label: string | RegExp): Promise<void> =>
      expect(async () => {
        // One task, so that the label cannot change between the look and the click.
        if (isStill)
          await button.evaluate((element: HTMLElement) => {
            const isBusy = document.querySelector('[data-outcome][aria-busy="true"]') !== null;
            if (element.textContent === 'Next' && !isBusy) element.click();
          });
        await expect(button).toHaveText(label, { timeout: isStill ? 300 : PATIENT.timeout });
      }).toPass({ ...PATIENT, intervals: [0] });

    const press = async (
      button: Locator,
      ...labels: readonly (string | RegExp)[]
    ): Promise<void> => {
      for (const label of labels) {
        await reach(button, label);
        // A visitor reads the caption while the searches run. On a busy machine, they outlast any fixed time.
        await expect.poll(() => button.page().evaluate('busyWorkers.size'), PATIENT).toBe(0);
        await button.click();
      }
    };

    test('the home page leads to the lost write', async ({ page }) => {
      const main = mainButtonOf(page);
      await page.goto('./');
      await press(
        main,
        'Follow a write',
        'Cut off the leader',
        'Send to n3',
        // The moment of the partition decides who wins the election.
        /^Send to n[125]$/,
        'Heal the network',
      );
      const before = (await main.boundingBox())!;
      await press(main, 'Play without “Majority quorums”');
      const dialog = page.getByRole('dialog', { name: 'Majority quorums' });
      const next = dialog.getByRole('button', { name: /^(Next|Write and heal|Done)$/ });
      await reach(next, 'Write and heal');
      // The pointer stays where it was.
      await page.mouse.click(before.x + before.width / 2, before.y + before.height / 2);
      const other = dialog.getByRole('group', { name: 'Without it' });
      await expect(other.locator('[data-harm]')).toContainText(/x=2\s*is\s*lost/, PATIENT);
      await expect(other).toContainText('x=3');
    });

    test('two-phase commit leads to Blocked on the band', async ({ page }) => {
      const main = mainButtonOf(page);
      await page.goto('./#/two-phase-commit/free-play');
      await expect(main).not.toHaveText('Next');
      // This visitor never waits for a search, and must still be offered the band and the rule.
      for (const label of [
        'Crash the coordinator after the votes',
        'Do it for me',
        'Crash n1 later',
      ]) {
        await reach(main, label);
        await main.click();
      }
      await expect(main).toHaveText('Restart n1', PATIENT);
      await expect(page.getByRole('slider', { name: /^Moment of/ })).toHaveAttribute(
        'aria-valuetext',
        /Blocked.*Leaves out: restart n1/,
      );
      await expect(captionOf(page)).toContainText('n2 and n3 are blocked');
      await main.click();
      await expect(buttonOf(page, isStill ? 'Play' : 'Pause')).toBeVisible();
      await reach(main, /^Play without “Force the commit record/);
      await expect(captionOf(page)).toContainText('is committed');
    });
  });
