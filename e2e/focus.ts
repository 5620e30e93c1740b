import { expect, type Locator, type Page } from '@playwright/test';

type Watched = Window & { lastKey?: string | undefined };

/** Notes each key that is pressed on a control. Tab may leave the page, or stop on a disabled control to read it. */
const noteKeys = (): void => {
  const watched: Watched = window;
  const note = ({ isTrusted, key, target }: KeyboardEvent): void => {
    if (!isTrusted) return;
    const isOnControl = target instanceof Element && target !== document.body;
    watched.lastKey =
      isOnControl && key !== 'Tab' && target.closest('[aria-disabled="true"]') === null
        ? `${key} on ${target.cloneNode().outerHTML.slice(0, 200)} ${target.textContent?.slice(0, 40)}`
        : undefined;
  };
  addEventListener('keydown', note, true);
  const forget = (): void => {
    watched.lastKey = undefined;
  };
  addEventListener('pointerdown', forget, true);
  // A test's scripted click stands for the pointer.
  addEventListener('click', ({ isTrusted }) => isTrusted || forget(), true);
};

/** Says where the last key left the focus, if that is the body or a disabled control. */
const lostFocus = (): string | null => {
  const { lastKey }: Watched = window;
  const focused = document.activeElement ?? document.body;
  // A plain page has no script that could lose the focus, and a printed one has no controls.
  const isLive = document.getElementById('root') !== null && !matchMedia('print').matches;
  if (lastKey === undefined || !isLive) return null;
  return focused.matches('body, :disabled, [aria-disabled="true"]')
    ? `${lastKey} left the focus on ${focused.tagName} ${focused.textContent?.slice(0, 40)}`
    : null;
};

/** Asserts that the last key left the focus neither on the body nor on a disabled control. */
export const expectFocusKept = (page: Page): Promise<void> =>
  expect
    .poll(() => page.evaluate(lostFocus).catch(() => null), { intervals: [25], timeout: 90_000 })
    .toBeNull();

/** Makes that assertion after every key, whether the keyboard or a locator presses it. Returns a function that stops this. */
export const watchFocus = async (page: Page): Promise<() => void> => {
  await page.addInitScript(noteKeys);
  const pressKey = page.keyboard.press.bind(page.keyboard);
  page.keyboard.press = async (...args) => {
    await pressKey(...args);
    await expectFocusKept(page);
  };
  const locators: Locator = Object.getPrototypeOf(page.locator('body'));
  const { press } = locators;
  locators.press = async function (this: Locator, ...args) {
    await press.apply(this, args);
    await expectFocusKept(this.page());
  };
  return () => {
    locators.press = press;
  };
};
