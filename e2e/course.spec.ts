import { courseAddress } from '../src/course/address.ts';
import { checks } from '../src/course/checks/library.ts';
import { drawPaper } from '../src/course/checks/paper.ts';
import { parseCourse } from '../src/course/course-text.ts';
import { generateExercise } from '../src/course/exercises/library.ts';
import { loadCourse } from '../src/course/load-course.ts';
import { readChapter } from '../src/course/testing/chapters.ts';
import {
  HOMEWORK,
  OWN_CHALLENGE,
  perfectWork,
  storyLink,
  submissionText,
} from '../src/course/testing/homework.ts';
import { seriousAxeViolations } from './axe.ts';
import { choose, navigateTo, openDockTab, openLink } from './cluster.ts';
import { activate, button, crashInChallenge, download, link, upload } from './course-steps.ts';
import { expect, test } from './fixtures.ts';
import { dragOver, pressUntil } from './settled.ts';
import { speechOf } from './speech.ts';

test.use({
  contextOptions: { reducedMotion: 'reduce' },
  serviceWorkers: 'block',
  viewport: { width: 1440, height: 900 },
});

test('a new question is assigned, solved on a phone by keyboard, handed in and marked', {
  tag: '@gate',
}, async ({ page }) => {
  test.slow();
  const field = (name) => page.getByRole('textbox', { name, exact: true });
  await openLink(page, '#/raft/playground?t=1');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await choose(page, 'Other options', /^Author a story/);
  await button(page, 'Add question').click();
  await field('Question').fill('Does n3 stay leader?');
  await field('Option 1').fill('Yes');
  await field('Option 2').fill('No');
  await page.getByRole('dialog').getByRole('radio').first().check();
  for (const name of ['Save', 'Share']) await button(page, name).click();
  await choose(page, 'Add to', 'New assignment');
  await button(page, 'Add story, exercise or challenge').click();
  await page.getByRole('searchbox').fill('#/challenge/lost-write');
  await page.keyboard.press('Enter');
  await field('Title').fill('Week 1');
  await page.reload();
  await expect(page.getByText('2 items · 2 points')).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);

  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(await field('Link for students').inputValue());
  await activate(link(page, /^Start/));
  await expect(button(page, /Yes/)).toBeInViewport();
  await page.reload();
  await expect(link(page, 'Next item')).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByText('Choose an answer to continue.').first()).toBeAttached();
  await page.keyboard.press('1');
  await page.keyboard.press('ArrowRight');
  // The point is shown only once the story has moved on and the answer can no longer change.
  await expect(button(page, /Yes/)).toBeHidden();
  await activate(link(page, 'Next item'));
  for (const name of ['Next', 'Crash 1 left']) await activate(button(page, name));
  await page.getByRole('menuitem', { name: 'Crash n1' }).press('Enter');
  await activate(button(page, 'Run to end'));
  await activate(link(page, 'Finish'));
  await expect(page.getByText('2 of 2 done · 2 of 2 points')).toBeVisible();
  await expect(field('Your name')).toBeVisible();
  await page.keyboard.press('Tab');
  await page.keyboard.type('=<b>Student</b>');
  const file = await download(page, () => page.keyboard.press('Enter'));
  expect(await seriousAxeViolations(page)).toEqual([]);

  await page.goto('./#/course/mark');
  await upload(page, 'Choose files', file);
  await button(page, 'Week 1').click();
  await expect(page.getByRole('row', { name: '=<b>Student</b> 2 1 1' })).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);
  const csv = await download(page, () => button(page, 'Download CSV').click());
  expect(String(csv.buffer)).toContain(`"'=<b>Student</b>",,2,2,1,1`);
});

test('300 dropped files are marked with progress shown, and a damaged one is named', async ({
  page,
}) => {
  test.slow();
  const course = await loadCourse(parseCourse(HOMEWORK));
  const work = await perfectWork(course);
  const texts = Array.from({ length: 300 }, (_, index) =>
    submissionText(course, `Student ${index}`, work),
  );
  await page.goto(`./${courseAddress(course, 'edit')}`);
  const dataTransfer = await page.evaluateHandle(
    (all) => {
      const transfer = new DataTransfer();
      for (const [index, text] of all.entries())
        transfer.items.add(new File([text], `${index}.json`));
      return transfer;
    },
    [texts[0].slice(0, 200), ...texts],
  );
  await dragOver(page, dataTransfer);
  await Promise.all([
    page.waitForFunction(() => document.querySelector('main progress')),
    page.dispatchEvent('main', 'drop', { dataTransfer }),
  ]);
  await page.getByText('300 files marked').waitFor();
  await expect(page.locator('tbody tr').first()).toContainText('0.json was not marked');
  await expect(page.locator('td[data-score="1"]')).toHaveCount(1_500);
});

test('only predictions earn practice points, and progress survives export, reset and import', async ({
  page,
}) => {
  test.slow();
  await openLink(page, '#/abd/first-visit?t=0.8');
  await button(page, /cannot reach a majority/).click();
  await openLink(page, '#/abd/first-visit?t=1.2');
  await expect(page.getByRole('main').getByText('Correct.')).toBeVisible();
  await openLink(page, '#/abd/first-visit?t=0.3');
  await expect(page.getByRole('main').getByText('does not count as a prediction')).toBeVisible();
  await button(page, /still form a majority/).click();
  await openLink(page, '#/abd/first-visit?t=2.2');
  await expect(page.getByRole('main').getByText('1 of 3 correct')).toBeVisible();
  const answers = await download(page, () => button(page, 'Save as JSON').click());

  await navigateTo(page, 'Course');
  const progress = page.locator('a[data-status]', { hasText: 'Story · ABD' });
  const file = await download(page, () => button(page, 'Export progress').click());
  await expect(progress).toContainText('Started');
  const { answers: exported } = JSON.parse(String(file.buffer)).work['abd/first-visit'];
  expect(exported.filter(({ status }) => status === 'predicted')).toHaveLength(1);
  await button(page, 'Reset').click();
  await button(page, 'Delete').click();
  await expect(progress).toHaveAttribute('data-status', 'new');
  await upload(page, 'Import progress', file);
  await expect(progress).toContainText('Started');
  expect(await seriousAxeViolations(page)).toEqual([]);

  for (const name of ['Teach', 'Mark homework']) await link(page, name).click();
  await upload(page, 'Choose files', answers);
  await link(page, 'Mark against the story in this file').click();
  await expect(
    page.getByRole('row', { name: /answers\.json 1 Saved from a single story.*\. – 1 –$/ }),
  ).toBeVisible();
});

const fillAnswers = async (page, number, { exercise }, isRight) => {
  const question = page.getByRole('region', { name: `Question ${number}`, exact: true });
  for (const { label, answer, options, quantities } of exercise.fields) {
    const group = question.getByRole('group', { name: label, exact: true });
    const name = options.find((option) => (option === answer) === isRight);
    if (name !== undefined) {
      // Not `check`, which reads at once: a new form shows a stored answer only after it has subscribed.
      const radio = group.getByRole('radio', { name, exact: true });
      await radio.click();
      await expect(radio).toBeChecked();
    } else
      for (const [index, text] of (quantities ? answer.split(', ') : [answer]).entries())
        await group
          .getByRole('textbox')
          .nth(index)
          .fill(isRight ? text : `1${text}`);
  }
};

/** Answers the paper on screen, with wrong answers to its first `misses` questions. Returns the first question. */
const takeCheck = async (page, misses) => {
  const seed = Number(await page.locator('form[data-seed]').getAttribute('data-seed'));
  const { questions } = await drawPaper(checks[0], seed, readChapter);
  for (const [index, question] of questions.entries())
    await fillAnswers(page, index + 1, question, index >= misses);
  await button(page, 'Check answers').click();
  return questions[0];
};

test('a unit is complete only at its pass mark, the best attempt counts, and mistakes are reviewed', async ({
  page,
}) => {
  test.slow();
  const result = page.getByRole('region', { name: 'Result' });
  const retake = async () => {
    await button(page, 'Try new questions').click();
    await button(page, 'Check answers').waitFor();
  };
  await page.goto('./#/course');
  await page.getByRole('heading', { name: /^System models/ }).click();
  await link(page, /^Quiz: System models/).click();
  await expect(page.getByRole('heading', { level: 1, name: /System models/ })).toBeFocused();
  await button(page, 'Check answers').click();
  await button(page, 'Keep answering').click();
  await expect(page.getByRole('radio').first()).toBeFocused();
  await takeCheck(page, 2);
  await expect(result.getByRole('heading', { name: 'Unit 1 not passed yet: 60%' })).toBeFocused();
  await expect(speechOf(page)).toContainText('Unit 1 not passed yet: 60%');
  await expect(result.getByRole('link', { name: /^Reread/ })).toHaveCount(2);
  expect(await seriousAxeViolations(page)).toEqual([]);
  await link(page, 'Reread “The two generals problem”').click();
  await expect(page.getByRole('heading', { name: 'The two generals problem' })).toBeVisible();
  await page.goto('./#/course');
  await expect(page.getByText('0 of 14 units passed')).toBeVisible();
  await link(page, /^Quiz: System models.*Not passed yet\. Best attempt: 60%/).click();

  await retake();
  await takeCheck(page, 0);
  await expect(result).toContainText('Unit 1 passed: 100%');
  await link(page, 'Open the run').first().click();
  await page.getByRole('region', { name: 'Story' }).waitFor();
  await page.goBack();
  await retake();
  const missed = await takeCheck(page, 1);
  await expect(result).toContainText(
    'passed: 80%The pass mark is 75%, and your best attempt is 100%',
  );

  await link(page, /^Continue: Unit 2/).click();
  await expect(page.getByText('1 of 14 units passed')).toBeVisible();
  await expect(link(page, /^Read the chapter.*Failure detection/)).toBeFocused();
  await link(page, 'Review your mistakes').click();
  await fillAnswers(page, 1, missed, true);
  await button(page, 'Check answers').click();
  await expect(page.getByText('1 of 1 corrected')).toBeFocused();
  await page.reload();
  await expect(page.getByText('There is nothing to review.')).toBeVisible();
});

test('the first skipped question of a course is warned about, and keys follow the shown order', async ({
  page,
}) => {
  await page.goto('./#/course?item=1');
  const question = page.getByRole('region', { name: 'Question' });
  await pressUntil(page, 'ArrowRight', question);
  await button(page, 'Skip').click();
  await expect(page.getByText('The next step shows the answer').first()).toBeAttached();
  for (const key of [2, 1]) {
    await page.keyboard.press(String(key));
    await expect(
      question
        .getByRole('listitem')
        .nth(key - 1)
        .getByRole('button'),
    ).toHaveAttribute('aria-pressed', 'true');
  }
});

test('a section is found by search, and its lesson runs a widget and leads to a story and back', async ({
  page,
}) => {
  await page.goto('./#/course/mark');
  await navigateTo(page, 'Library');
  await page.getByRole('searchbox').fill('CAP');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#\/chapter\/consistency\?section=the-cap-theorem&part=/);
  await expect(page.locator(':focus')).toHaveText(/^CAP theorem \(Gilbert and Lynch/);
  await page.goto('./#/lesson/cap');
  await expect(page.getByText('✗ not linearizable')).toBeVisible();
  await page.getByLabel('waits for the other replica').check();
  await expect(page.getByText('✗ not available')).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);
  await link(page, /^CP:/).click();
  await link(page, 'Back to CAP and PACELC').click();
  await expect(link(page, /^CP:/)).toBeFocused();
});

const solveExercise = async (page) => {
  await link(page, /^Who can win/).click();
  for (const { label, options, answer } of (await generateExercise('election', 3)).fields) {
    const group = page.getByRole('group', { name: label, exact: true });
    if (options.length === 0) await group.getByRole('textbox').fill(answer);
    else await group.getByRole('radio', { name: answer, exact: true }).check();
  }
  await button(page, 'Check answers').click();
};

test('a course file is reordered by keyboard, and work in a second tab counts', async ({
  page,
  context,
}) => {
  await page.goto('./#/course/edit');
  await upload(page, 'Open course file', {
    name: 'week.txt',
    mimeType: 'text/plain',
    buffer: Buffer.from(HOMEWORK),
  });
  await button(page, 'Move step 1.3 up').press('Enter');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('listitem').first()).toContainText('Challenge');
  await link(page, 'Preview as a student').click();
  await expect(link(page, /^Start/)).toContainText('attacks alone');
  const second = await context.newPage();
  await second.goto(page.url());
  await solveExercise(second);
  await expect(page.getByText('1 of 3 done · 1 of 5 points')).toBeVisible();
});

test('with storage blocked, a student is warned and can still hand in', async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ['localStorage', 'sessionStorage'])
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException('Blocked', 'SecurityError');
        },
      });
  });
  await page.goto(`./${courseAddress(parseCourse(HOMEWORK))}`);
  await solveExercise(page);
  await link(page, 'Back to Week 1').click();
  await expect(page.getByRole('alert')).toContainText('full or blocked');
  await page.getByLabel('Your name').fill('Student A');
  const file = await download(page, () => page.keyboard.press('Enter'));
  expect(JSON.parse(String(file.buffer)).work).toMatchObject({
    'exercise/election?seed=3': { score: 1 },
  });
});

test('a lecturer’s own challenge is updated, gives no answers away and is marked', async ({
  page,
}) => {
  test.slow();
  await page.goto(`./${await storyLink(OWN_CHALLENGE.replace('win n3', 'win n2'))}`);
  await button(page, 'Share').click();
  await choose(page, 'Add to', 'New assignment');
  await link(page, 'Preview as a student').waitFor();
  await page.goto(`./${await storyLink(OWN_CHALLENGE)}`);
  await button(page, 'Share').click();
  await expect(page.getByRole('radio', { name: 'From the start' })).toBeChecked();
  await choose(page, 'Add to', 'Update in');
  for (const name of ['Preview as a student', /Challenge ·/, /questions first/])
    await link(page, name).click();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await choose(page, 'Other options', /^Author a story/);
  await expect(page.getByText('Leave the assignment to edit')).toBeVisible();
  await page.keyboard.press('y');
  await expect(page.getByText('The script is hidden')).toBeVisible();
  await page.keyboard.press('1');
  await link(page, 'Next item').click();
  await crashInChallenge(page, 'n3');
  await choose(page, 'Menu', 'Challenges');
  for (const name of ['Return to item 2', 'Finish']) await link(page, name).click();
  await expect(page.getByText('2 of 2 done · 2 of 2 points')).toBeVisible();
  await page.getByLabel('Your name').fill('Student A');
  const file = await download(page, () => page.keyboard.press('Enter'));
  await page.goto('./#/course/mark');
  await upload(page, 'Choose files', file);
  await button(page, 'One crash').click();
  await expect(page.getByRole('row', { name: 'Student A 2 1 1' })).toBeVisible();
});

test('a laptop shows the whole title, and the options while authoring', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const title = 'Figure 8: a majority is not enough';
  await page.goto(`./${await storyLink(OWN_CHALLENGE.replace('One crash', `mine: ${title}`))}`);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await choose(page, 'Other options', /^Author a story/);
  await openDockTab(page, 'Space-time');
  await page.getByRole('slider', { name: 'Moment shown' }).waitFor();
  await button(page, 'Edit goal').waitFor();
  await expect(button(page, /Yes/)).toBeInViewport({ ratio: 0.99 });
  const name = page.getByRole('banner').getByText(title);
  expect(await name.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
});
