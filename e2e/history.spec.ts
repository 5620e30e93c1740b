import { historyFlows, type Tab } from './history-flows.ts';
import { test } from './host.ts';
import config from './playwright.config.ts';

test.use({
  launchOptions: {
    ...config.use.launchOptions,
    // Playwright would switch off the limit on history calls that every user has.
    ignoreDefaultArgs: ['--disable-ipc-flooding-protection'],
  },
  reducedMotion: 'reduce',
});

for (const [title, flow] of Object.entries(historyFlows))
  test(title, async ({ page, host }) => {
    const tab: Tab = {
      goto: (url) => page.goto(url),
      evaluate: (expression) => page.evaluate(expression),
      type: (text) => page.keyboard.type(text),
      control: async (text) => {
        for (const key of text)
          await page.keyboard.press(/[A-Z]/.test(key) ? `Control+Shift+${key}` : `Control+${key}`);
      },
    };
    await flow(tab, host);
  });
