import { setTimeout as delay } from 'node:timers/promises';
import { expect } from '@playwright/test';
import type { Host } from './host.ts';

/** The mouse and keyboard of any browser. */
export interface Tab {
  readonly goto: (url: string) => Promise<unknown>;
  readonly mouseDown: (selector: string) => Promise<unknown>;
  readonly mouseUp: () => Promise<unknown>;
  /** A line break is Enter, and ← is the left arrow. */
  readonly type: (text: string) => Promise<unknown>;
  readonly evaluate: (expression: string) => Promise<unknown>;
}

const FIELD = 'input[aria-label="Data to send"]';

/** Holds the button for a moment, as a hand does. */
const click = async (tab: Tab, selector: string): Promise<void> => {
  await tab.mouseDown(selector);
  await delay(80);
  await tab.mouseUp();
};

/** On the home page, sends two words with a click before each, and then pauses with Space. */
export const sendTwoWords = async (tab: Tab): Promise<void> => {
  const { evaluate, type } = tab;
  const poll = (expression: string) => expect.poll(() => evaluate(expression), { timeout: 60_000 });
  const text = `document.querySelector('${FIELD}')?.value`;
  const canPause = `document.querySelector('button[aria-label^="Pause"]') !== null`;
  await poll(
    `${canPause} && !document.querySelector('${FIELD}').closest('[aria-busy="true"], [data-first-frame]')`,
  ).toBe(true);
  for (const word of ['tea', 'oat milk']) {
    await click(tab, FIELD);
    await type(word);
    await poll(text).toBe(word);
    await type('\n');
    await poll(text).toBe('x=1');
    await poll('document.body.textContent').toContain(`x=${word}`);
  }
  await poll(canPause).toBe(true);
  await type(' ');
  await poll(canPause).toBe(false);
  await poll(text).toBe('x=1');
};

interface EarlyTyping {
  /** The keys before and after the application starts. */
  readonly keys: readonly [before: string, after: string];
  /** Whether the mouse button is still down when it starts. */
  readonly holdsButton?: boolean;
  readonly sent: readonly string[];
}

const EARLY_TYPING: Readonly<Record<string, EarlyTyping>> = {
  'before the start': { keys: ['tea\n', ''], sent: ['tea'] },
  'across the start': { keys: ['te', 'a\n'], sent: ['tea'] },
  'after the start': { keys: ['', 'tea\n'], sent: ['tea'] },
  'with only Enter after the start': { keys: ['tea', '\n'], sent: ['tea'] },
  'within a word': { keys: ['ta←', 'e\n'], sent: ['tea'] },
  'a second word': { keys: ['tea\nja', 'm\n'], sent: ['tea', 'jam'] },
  'a second word after the start': { keys: ['tea\n', 'jam\n'], sent: ['tea', 'jam'] },
  'after a click that spans the start': { keys: ['', 'tea\n'], holdsButton: true, sent: ['tea'] },
};

/** A busy browser handles keys before timers. This holds the live page's immediate timers until `runTimers`. */
const HOLD_TIMERS = `(() => {
  const original = window.setTimeout;
  const held = [];
  window.setTimeout = (callback, millis, ...rest) =>
    millis === undefined && !document.querySelector('[data-first-frame]')
      ? -held.push(callback)
      : original(callback, millis, ...rest);
  window.runTimers = () => {
    window.setTimeout = original;
    for (const callback of held) setTimeout(callback);
  };
})()`;

/** The requests in What happened. */
const SENT = `[...document.querySelectorAll('button[aria-label^="Explain "]')].map((row) => row.textContent)`;

/** Clicks the first frame's field while the scripts are held back, and types before, across and after their start. */
export const typeWhileStarting = async (tab: Tab, host: Host): Promise<void> => {
  // Each visit would download an offline copy.
  host.files.set('sw.js', '');
  const waitFor = (condition: string) =>
    expect(async () => expect(await tab.evaluate(condition)).toBe(true)).toPass({
      timeout: 60_000,
    });
  const isEarly = `document.querySelector('[data-first-frame] ${FIELD}') !== null`;
  for (const [index, [name, { holdsButton, keys, sent }]] of Object.entries(
    EARLY_TYPING,
  ).entries()) {
    const release = host.holdScripts();
    // In the same folder, WebKit could take the scripts from its memory.
    await tab.goto(new URL(`/course${index}/`, host.url).href);
    await waitFor(isEarly);
    await (holdsButton ? tab.mouseDown(FIELD) : click(tab, FIELD));
    await tab.type(keys[0]);
    await tab.evaluate(HOLD_TIMERS);
    expect(await tab.evaluate(isEarly)).toBe(true);
    release();
    await waitFor(`!(${isEarly})`);
    if (holdsButton) await tab.mouseUp();
    await tab.type(keys[1]);
    await tab.evaluate('window.runTimers()');
    await expect
      .configure({ soft: true })
      .poll(() => tab.evaluate(SENT), { message: `Typing ${name}` })
      .toEqual(sent.map((word) => `x=${word}`));
  }
};
