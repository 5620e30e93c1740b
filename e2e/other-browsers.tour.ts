import { writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { exportHtml } from '../src/course/export/standalone-html.ts';
import { startOfRun } from '../src/course/export/starts.ts';
import { loadProtocol } from '../src/protocols/index.ts';
import { followMessages } from './follow-messages.ts';
import { buildFolder, test } from './host.ts';
import { drivers, withBrowser, ZoomedWebKit } from './system-browsers.ts';
import { sendTwoWords, typeWhileStarting } from './typing.ts';

const END_OF_STORY = '#/primary-backup/stale-read?t=99';

const exportLecture = async (path: string): Promise<string> => {
  const protocol = (await loadProtocol('primary-backup'))!;
  const { scenario } = protocol.scenarios.find(({ id }) => id === 'stale-read')!;
  const read = (file: string) => readFile(join(buildFolder, file));
  writeFileSync(path, await exportHtml({ read, custom: null }, startOfRun({ protocol, scenario })));
  return pathToFileURL(path).href;
};

for (const [name, driver] of Object.entries(drivers))
  test(`${name} steps, judges and explains, on the site and in an exported file`, async ({
    baseURL,
  }, info) => {
    const lecture = await exportLecture(info.outputPath('lecture.html'));
    await withBrowser(driver, info.outputPath('profile'), async (tab) => {
      await tab.goto(`${baseURL}#/raft/first-visit`);
      await tab.shows(/\b1 of \d/);
      await tab.press('Next');
      await tab.shows(/\b2 of \d/);
      await tab.goto(`${baseURL}#/lesson/cap`);
      await tab.shows('✗ not linearizable');
      for (const site of [baseURL, lecture]) {
        await tab.goto(site + END_OF_STORY);
        await tab.shows('Linearizability was violated');
        await tab.press('Why?');
        await tab.shows('Play without');
      }
    });
  });

for (const [name, driver] of Object.entries(drivers))
  test(`${name} replaces the offered value with each typed word`, ({ baseURL }, info) =>
    withBrowser(driver, info.outputPath('profile'), async (tab) => {
      await tab.goto(`${baseURL}`);
      await sendTwoWords(tab);
    }));

for (const [name, driver] of Object.entries(drivers))
  test(`${name} sends exactly what is typed while the application starts`, ({ host }, info) =>
    withBrowser(driver, info.outputPath('profile'), (tab) => typeWhileStarting(tab, host), {
      pageLoadStrategy: 'none',
    }));

for (const [name, driver] of Object.entries({ ...drivers, 'A zoomed WebKit': ZoomedWebKit }))
  test(`${name} moves messages along their links, and glides to a partition`, ({ baseURL }, info) =>
    withBrowser(driver, info.outputPath('profile'), async (tab) => {
      await tab.goto(`${baseURL}#/raft/free-play?t=1`);
      expect(Number(await tab.evaluate('innerWidth')) < 1200).toBe(driver === ZoomedWebKit);
      // WebDriver's clicks do not allow for the page's zoom.
      const press = async (name: string) => {
        const button = `[...document.querySelectorAll('button')].find((each) => each.textContent.startsWith('${name}'))`;
        await tab.shows(name);
        await tab.evaluate(`${button}.click()`);
      };
      await press('Write');
      expect(await tab.evaluate(`(${followMessages})(3)`)).toEqual({
        isAnimated: true,
        faults: [],
      });
      await press('Partition');
      await tab.shows('Slow network');
      await tab.evaluate('document.querySelector("[role=menuitem]").click()');
      await tab.shows('cannot elect');
      await expect.poll(() => tab.evaluate('document.querySelector("[data-gliding]")')).toBeNull();
      expect(await tab.evaluate(`(${followMessages})(3)`)).toEqual({
        isAnimated: true,
        faults: [],
      });
    }));
