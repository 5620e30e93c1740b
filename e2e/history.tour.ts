import { historyFlows } from './history-flows.ts';
import { test } from './host.ts';
import { drivers, withBrowser } from './system-browsers.ts';

// 300 key presses take minutes on a busy computer.
test.describe.configure({ timeout: 3_600_000 });

for (const [name, driver] of Object.entries(drivers))
  for (const [title, flow] of Object.entries(historyFlows))
    test(`${name}: ${title}`, ({ host }, info) =>
      withBrowser(driver, info.outputPath('profile'), (tab) => flow(tab, host)));
