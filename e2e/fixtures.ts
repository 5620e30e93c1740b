import { expect } from '@playwright/test';
import { translateOnce } from '../src/ui/translation/testing/translator.ts';
import { expectFocusKept, watchFocus } from './focus.ts';
import { test as base } from './jitter.ts';
import { awaitHashNavigations, skipOutgoingPages } from './navigation.ts';
import { settleBeforeKeys, settleBeforeOffline } from './settled.ts';
import { excludeSpeech } from './speech.ts';

type Options = {
  /** Whether the page may write errors to the console; only a test that provokes one turns it on. */
  mayLogErrors: boolean;
  /** Whether the page starts as for a user who left the timeline and the details open. */
  hasPanelsOpen: boolean;
  /** Whether an imitation of the browser's translator keeps replacing the page's text with the same words. */
  isTranslated: boolean;
  /** Whether keys are pressed at once. Only tests of a page that is still loading or seeking turn it on. */
  isImpatient: boolean;
};

/**
 * Playwright's `test`, with what must hold in every test of this project: no uncaught exception, no
 * error in the console, no request to another origin, and no key that loses the focus.
 */
export const test = base.extend<Options>({
  mayLogErrors: [false, { option: true }],
  hasPanelsOpen: [false, { option: true }],
  isTranslated: [false, { option: true }],
  isImpatient: [false, { option: true }],
  page: async ({ page, baseURL, mayLogErrors, hasPanelsOpen, isTranslated, isImpatient }, use) => {
    if (baseURL === undefined) throw new Error('The configuration must give a baseURL.');
    const home = new URL(baseURL).origin;
    const complaints: string[] = [];
    page.on('pageerror', (error) => complaints.push(`uncaught: ${error.message}`));
    page.on('console', (message) => {
      if (message.type() === 'error' && !mayLogErrors)
        complaints.push(`console: ${message.text()} (${message.location().url.slice(0, 200)})`);
    });
    page.on('request', (request) => {
      const { origin, protocol } = new URL(request.url());
      if (protocol.startsWith('http') && origin !== home) {
        complaints.push(`request to another origin: ${request.url()}`);
      }
    });
    if (hasPanelsOpen)
      await page.addInitScript(() => {
        if (location.protocol === 'about:' || localStorage.getItem('quorate.layout') !== null)
          return;
        const layout = { version: 3, dockPanel: 'space-time', isDockOpen: true };
        localStorage.setItem('quorate.layout', JSON.stringify(layout));
      });
    if (isTranslated)
      await page.addInitScript(`{
        const translateOnce = ${translateOnce};
        setInterval(() => document.body && translateOnce(document.body, { wraps: true }), 100);
      }`);
    if (!isImpatient) {
      settleBeforeKeys(page);
      page.context().on('page', settleBeforeKeys);
    }
    settleBeforeOffline(page);
    awaitHashNavigations(page, baseURL);
    await skipOutgoingPages(page);
    const stopWatching = await watchFocus(page);
    await use(excludeSpeech(page));
    stopWatching();
    await expectFocusKept(page);
    expect(complaints, 'exceptions, console errors and foreign requests').toEqual([]);
  },
});

export { expect };
