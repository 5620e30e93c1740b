import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { courseAddress } from '../src/course/address.ts';
import { createAssignment } from '../src/course/course.ts';
import { createScormPackage } from '../src/course/export/scorm-package.ts';
import { loadCourse } from '../src/course/load-course.ts';
import { OWN_STORY, storyLink } from '../src/course/testing/homework.ts';
import { moodleActivity } from '../src/course/testing/moodle.ts';
import { button, crashInChallenge, download, link } from './course-steps.ts';
import { expect } from './fixtures.ts';
import { test } from './host.ts';
import { excludeSpeech } from './speech.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, serviceWorkers: 'block' });

const frameHtml = (src) => `<iframe src="${src}" width="1100" height="680"></iframe>`;

const addPackage = ({ files }, course, passMark = null) => {
  const site = new Map([...files].map(([path, content]) => [path, Buffer.from(content)]));
  for (const [path, bytes] of Object.entries(unzipSync(createScormPackage(course, site, passMark))))
    files.set(`package/${path}`, Buffer.from(bytes));
};

const winChallenge = async (frame) => {
  await button(frame, 'Next').click();
  await crashInChallenge(frame, 'n1');
  await button(frame, 'Run to end').click();
};

const finishAttempt = async (frame) => {
  await button(frame, 'Finish attempt…').click();
  await frame.getByRole('dialog').getByRole('button', { name: 'Finish attempt' }).click();
};

test('under Moodle’s rules, a student below the pass mark takes a break, improves and then finishes', async ({
  page,
  host,
}) => {
  const items = [await storyLink(OWN_STORY), '#/challenge/lost-write'];
  const course = await loadCourse(createAssignment('Week 1', items));
  addPackage(host, course, 60);
  host.files.set(
    'moodle.html',
    `<script>window.moodle = (${moodleActivity})()</script><main></main>`,
  );
  await page.goto(`${host.url}moodle.html`);
  const enter = (options = {}) =>
    page.locator('main').evaluate(
      (main, [html, chosen]) => {
        main.replaceChildren();
        window.API = window.moodle.enter(chosen);
        main.innerHTML = html;
      },
      [frameHtml('package/index.html'), options],
    );
  const standing = () => page.evaluate(() => window.moodle.standing());
  const frame = excludeSpeech(page.frameLocator('iframe'));

  await enter();
  await link(frame, /^Start/).click();
  await button(frame, /Yes/).click();
  await button(frame, 'See what happens').click();
  await expect(button(frame, /Yes/)).toBeHidden();
  await enter();
  expect(await standing()).toEqual({ attempt: 1, status: 'incomplete', grade: 50 });

  await button(frame, 'Finish attempt…').click();
  await expect(frame.getByRole('dialog')).toContainText('50%, which is below the pass mark of 60%');
  await button(frame, 'Keep working').click();
  await link(frame, /^Continue/).click();
  await winChallenge(frame);
  await expect.poll(standing).toEqual({ attempt: 1, status: 'incomplete', grade: 100 });

  await enter();
  await finishAttempt(frame);
  await expect(frame.getByText('You finished with a score of 100%, which reaches')).toBeVisible();
  expect(await standing()).toEqual({ attempt: 1, status: 'passed', grade: 100 });

  await enter();
  await expect(frame.getByText(/opened this for review/)).toBeVisible();
  await expect(button(frame, 'Finish attempt…')).toBeHidden();
  await enter({ newAttempt: true });
  await expect(frame.getByText('0 of 2 done')).toBeVisible();
});

test('a package fits a frame below Moodle’s heading, keeps code through a login, and stops when stale', async ({
  page,
  host,
}) => {
  test.slow();
  const course = await loadCourse(
    createAssignment('Week 2', [await storyLink(OWN_STORY), '#/labs/unique-ids']),
  );
  addPackage(host, course);
  host.files.set(
    'moodle.html',
    `<!doctype html><script>window.moodle = (${moodleActivity})()</script>
    <nav style="position:fixed;inset:0 0 auto;height:60px"></nav><main style="padding:260px 0"></main>`,
  );
  await page.setViewportSize({ width: 1366, height: 657 });
  await page.goto(`${host.url}moodle.html`);
  const enter = () =>
    page.locator('main').evaluate((main) => {
      window.API = window.moodle.enter();
      main.innerHTML = '<iframe src="package/index.html" width="952" height="666"></iframe>';
    });
  const frame = excludeSpeech(page.frameLocator('iframe'));
  const openLab = () => link(frame, /Unique IDs/).click();
  const editor = frame.locator('.cm-content');

  await enter();
  await expect(frame.getByText('0 of 2 done')).toBeVisible();
  await expect(frame.getByText('Choosing a design')).toBeHidden();
  await expect(page.locator('iframe')).toBeInViewport({ ratio: 0.99 });
  await openLab();
  await expect(frame.locator('[data-split=true]')).toBeVisible();
  await editor.click();
  await page.keyboard.insertText('/* my own comment */');
  await link(frame, /^Back to/).click();
  await expect(frame.getByText('0 of 2 done')).toBeVisible();

  await page.evaluate(() => {
    document.querySelector('iframe').remove();
    window.moodle.logIn(localStorage);
    window.moodle.stored()['cmi.suspend_data'] = '';
  });
  await enter();
  await openLab();
  await expect(editor).toContainText('my own comment');

  await page.clock.setFixedTime(Date.now() + 6 * 60_000);
  await editor.press('End');
  await expect(frame.getByRole('dialog', { name: /Reopen the activity/ })).toBeVisible();
});

test('a package that cannot reach the window offers full screen', async ({ page, host }) => {
  addPackage(host, await loadCourse(createAssignment('Week 1', ['#/challenge/lost-write'])));
  host.files.set('player.html', frameHtml('package/index.html'));
  host.files.set('portal.html', frameHtml('player.html'));
  await page.goto(`${host.url}portal.html`);
  await button(page.frameLocator('iframe').frameLocator('iframe'), 'Full screen').click();
  await page.waitForFunction(() => document.fullscreenElement !== null);
});

test('a SCORM package from the page reports its score and resumes', async ({ page, host }) => {
  test.slow();
  const assignment = createAssignment('Week 1', [
    await storyLink(OWN_STORY),
    '#/challenge/lost-write',
  ]);
  await page.goto(host.url + courseAddress(assignment, 'edit'));
  const zip = await download(page, () => button(page, 'SCORM 1.2 package').click());
  host.files.clear();
  for (const [path, bytes] of Object.entries(unzipSync(zip.buffer)))
    host.files.set(`package/${path}`, Buffer.from(bytes));
  host.files.set(
    'runtime.js',
    readFileSync(new URL('../node_modules/scorm-again/dist/scorm12.js', import.meta.url)),
  );
  const launch = async (saved) => {
    host.files.set(
      'platform.html',
      `<script src="runtime.js"></script>
      <script>window.API = new Scorm12API({}); API.loadFromJSON(${JSON.stringify(saved)})</script>
      ${frameHtml('package/index.html')}`,
    );
    await page.goto(`${host.url}platform.html`);
  };
  const cmi = () => page.evaluate(() => window.API.renderCMIToJSONObject().cmi);
  const frame = excludeSpeech(page.frameLocator('iframe'));

  await launch({});
  await link(frame, /^Start/).click();
  await button(frame, /Yes/).click();
  await expect.poll(cmi).toMatchObject({ core: { score: { raw: '50' } } });
  await button(frame, 'See what happens').click();
  await expect(button(frame, /Yes/)).toBeHidden();
  await expect.poll(cmi).toMatchObject({
    core: { lesson_status: 'incomplete', exit: 'suspend', score: { raw: '50' } },
  });
  await page.locator('iframe').evaluate((element) => element.remove());
  expect(await page.evaluate(() => window.API.isTerminated())).toBe(true);
  const { suspend_data } = await cmi();
  expect(suspend_data.length).toBeLessThanOrEqual(4_096);

  await launch({ cmi: { suspend_data, core: { entry: 'resume', lesson_status: 'incomplete' } } });
  await link(frame, /^Continue/).click();
  await winChallenge(frame);
  await expect
    .poll(cmi)
    .toMatchObject({ core: { lesson_status: 'incomplete', score: { raw: '100' } } });
  await link(frame, /^Back to/).click();
  await finishAttempt(frame);
  await expect
    .poll(cmi)
    .toMatchObject({ core: { lesson_status: 'completed', score: { raw: '100' } } });

  // The next student on this computer starts with nothing.
  await launch({});
  await expect(frame.getByText('0 of 2 done')).toBeVisible();
});

test('an embed reports its score by SPLICE and restores the host’s state', async ({
  page,
  host,
}) => {
  test.slow();
  const launch = async (hash, state = null) => {
    host.files.set(
      'book.html',
      `<script>
      onmessage = ({ data, source }) => {
        if (data.subject === 'SPLICE.reportScoreAndState') window.report = data;
        if (data.subject === 'SPLICE.getState')
          source.postMessage({ subject: data.subject + '.response', message_id: data.message_id, state: ${JSON.stringify(state)} }, '*');
      };
      </script>${frameHtml(`./?embed${hash}`)}`,
    );
    await page.goto(`${host.url}book.html`);
  };
  const report = () => page.evaluate(() => window.report);
  const frame = excludeSpeech(page.frameLocator('iframe'));

  const story = await storyLink(OWN_STORY);
  await launch(story);
  await button(frame, /Yes/).click();
  await button(frame, 'See what happens').click();
  await expect.poll(report).toMatchObject({ score: 1 });
  await launch(story, (await report()).state);
  await expect(button(frame, /Yes/)).toHaveAttribute('aria-pressed', 'true');
  expect(await report()).toBeUndefined();

  await launch('#/challenge/lost-write');
  await winChallenge(frame);
  await expect.poll(report).toMatchObject({ score: 1, content_id: 'quorate/challenge/lost-write' });
  await launch('#/challenge/lost-write', (await report()).state);
  await expect(frame.getByRole('heading', { name: 'Solved in 1 move' })).toBeVisible();
});

test('overlapping visits lose nothing, and another student receives nothing', async ({
  page,
  host,
}) => {
  test.slow();
  const course = await loadCourse(
    createAssignment('Week 1', [await storyLink(OWN_STORY), '#/challenge/lost-write']),
  );
  addPackage(host, course, 60);
  host.files.set(
    'moodle.html',
    `<script>create = ${moodleActivity}; moodle = create()</script><main></main>`,
  );
  // A frame whose name starts with "elsewhere" stands for a new device.
  await page.addInitScript(() => {
    const stored = new Map();
    const value = {
      getItem: (key) => stored.get(key) ?? null,
      setItem: (key, text) => stored.set(key, text),
    };
    if (window.name.startsWith('elsewhere'))
      Object.defineProperties(window, { localStorage: { value }, indexedDB: { value: undefined } });
  });
  await page.goto(`${host.url}moodle.html`);
  const enter = async (name, done) => {
    await page.locator('main').evaluate(
      (main, html) => {
        window.API = window.moodle.enter();
        main.insertAdjacentHTML('beforeend', html);
      },
      frameHtml('package/index.html').replace('src', `name="${name}" src`),
    );
    const frame = excludeSpeech(page.frameLocator(`[name=${name}]`));
    await expect(frame.getByText(`${done} of 2 done`)).toBeVisible();
    return frame;
  };
  const standing = () => page.evaluate(() => window.moodle.standing());
  const answer = async (frame) => {
    await link(frame, /^(Start|Continue)/).click();
    await button(frame, /Yes/).click();
    await button(frame, 'See what happens').click();
    await expect(button(frame, /Yes/)).toBeHidden();
  };

  const [first, second, stale] = [
    await enter('first', 0),
    await enter('second', 0),
    await enter('elsewhere', 0),
  ];
  await answer(first);
  await expect(second.getByText('1 of 2 done')).toBeVisible();
  await link(second, /^Continue/).click();
  await winChallenge(second);
  await expect.poll(standing).toMatchObject({ grade: 100 });
  await link(second, /^Back to/).click();
  await finishAttempt(second);
  await expect(first.getByRole('alert')).toContainText('You have finished this attempt');

  // SCORM cannot stop this visit, but the next one on any device repairs the result.
  await answer(stale);
  await expect.poll(standing).toMatchObject({ status: 'passed', grade: 50 });
  await enter('elsewhere-later', 2);
  await expect.poll(standing).toMatchObject({ status: 'passed', grade: 100 });

  // Answers to stories come back from the device on which they were given.
  await page.evaluate(() => {
    window.moodle.stored()['cmi.suspend_data'] = '';
  });
  await enter('again', 2);

  await page.evaluate(() => {
    const { 'cmi.core.lesson_location': attemptId } = window.moodle.stored();
    window.moodle = window.create('', 'another student');
    window.moodle.stored()['cmi.core.lesson_location'] = attemptId;
  });
  await enter('another', 0);
});
