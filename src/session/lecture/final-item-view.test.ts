import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { itemBlocksOf } from '../../course/course.ts';
import { listBuiltInLectures } from '../../course/lecture/library.ts';
import { loadItem } from '../../course/load-course.ts';
import { slugOf } from '../../text/slug.ts';
import { pageSession } from '../store.ts';
import { loadFinalItemView } from './final-item-view.ts';

const lastPictureOf = async (link: string) =>
  loadFinalItemView(await loadItem({ link, title: '' }), new AbortController().signal);

it.each(listBuiltInLectures())(
  'ends each run of $title on a caption with which the remote leaves it',
  { timeout: 300_000 },
  async (lecture) => {
    const path = `../../course/lecture/transcripts/${slugOf(lecture.title)}.txt`;
    const screens = readFileSync(new URL(path, import.meta.url), 'utf8').split('\n');
    const captions = [];
    for (const { link } of itemBlocksOf(lecture))
      captions.push((await lastPictureOf(link))?.caption);
    expect(captions.filter(Boolean).length).toBeGreaterThan(0);
    // The next screen is a text slide, or has the title of another run.
    const titleOf = (screen = '') => screen.split(' | ')[0];
    const lastScreens = screens.filter(
      (screen, index) => titleOf(screen) !== titleOf(screens[index + 1]),
    );
    for (const caption of captions.filter(Boolean))
      expect
        .soft(
          lastScreens.some((screen) => screen.includes(caption)),
          caption,
        )
        .toBe(true);
  },
);

it('stops at an item’s end with its view, and leaves the page’s own session alone', async () => {
  const before = pageSession.store.getState();
  const { view } = await lastPictureOf('#/raft/split-vote?t=0.1&tab=states&end=0.293');
  expect(view.store.getState()).toMatchObject({ mode: 'paused', sideView: 'states' });
  expect(view.playback.theRun().nowMicros).toBe(293_000);
  expect(pageSession.store.getState()).toBe(before);
});

it('takes a prepared pair’s repair, unless its item ends earlier', async () => {
  const whole = await lastPictureOf('#/pair/who-answers');
  const excerpt = await lastPictureOf('#/pair/who-answers?end=2');
  expect(whole.rows.at(-1).action.kind).toBe('heal');
  expect(excerpt.rows.map(({ action }) => action.kind)).not.toContain('heal');
  expect(excerpt.caption).not.toBe(whole.caption);
});

it('has no picture of a chapter', async () => {
  expect(await lastPictureOf('#/chapter/raft')).toBeNull();
});

it('has only the questions inside an item’s span, with their answers', async () => {
  const whole = await lastPictureOf('#/raft/first-visit');
  const { captions } = whole.view.playback.theRun().scenario;
  const seconds = captions.filter(({ ask }) => ask).map(({ atMicros }) => atMicros / 1e6);
  expect(whole.predictions).toHaveLength(seconds.length);
  const excerpt = await lastPictureOf(
    `#/raft/first-visit?t=${seconds[1]}&tab=figure&end=${seconds[1]}`,
  );
  const { steps, view, ...second } = whole.predictions[1];
  expect(excerpt.predictions).toMatchObject([{ ...second, number: 1, steps: steps.slice(-1) }]);
  expect(view.playback.theRun().nowMicros / 1e6).toBe(seconds[1]);
});

it('has an experiment’s prediction, unless its item ends before the result', async () => {
  const link = '#/raft/free-play?try=lose-one-of-two-regions&tab=figure';
  expect((await lastPictureOf(link)).predictions).toMatchObject([
    {
      answer: 'A. No: two of five are not a majority',
      steps: [expect.stringContaining('two in Dublin')],
    },
  ]);
  expect((await lastPictureOf(`${link}&end=0.1`)).predictions).toEqual([]);
});

it.each(['#/raft/figure-8', '#/two-phase-commit/first-visit'])(
  'prints every caption of %s once, in order',
  async (link) => {
    const { caption, predictions, steps, view } = await lastPictureOf(link);
    const printed = [
      ...predictions.flatMap((each) => [...each.steps, each.question]),
      ...steps,
      caption,
    ].join('\n');
    const written = view.playback.theRun().scenario.captions.map(({ text }) => text);
    const indices = written.map((text) => printed.indexOf(text));
    expect(indices).not.toContain(-1);
    expect(indices).toEqual(written.map((text) => printed.lastIndexOf(text)).sort((a, b) => a - b));
  },
);

it('has a pair’s clusters as they are at its question', async () => {
  const {
    questions: [first],
    sides,
  } = await lastPictureOf('#/pair/who-answers');
  const nowOf = ([{ view }]) => view.playback.theRun().nowMicros;
  expect(first.steps).not.toEqual([]);
  expect(nowOf(first.sides)).toBeLessThan(nowOf(sides));
});

it('leaves out an idle cluster, unless it was saved as a picture', async () => {
  const link = '#/raft/free-play?t=1.5&tab=figure';
  expect((await lastPictureOf(link)).isIdle).toBe(true);
  expect((await lastPictureOf(`${link}&end=1.5`)).isIdle).toBe(false);
});
