import { historyFlows } from './history-flows.ts';
import { test } from './host.ts';
import { drivers, withBrowser } from './system-browsers.ts';

for (const [name, driver] of Object.entries(drivers))
  for (const [title, flow] of Object.entries(historyFlows))
    test(`${name}: ${title}`, ({ host }, info) =>
      withBrowser(driver, info.outputPath('profile'), (tab) => flow(tab, host)));
