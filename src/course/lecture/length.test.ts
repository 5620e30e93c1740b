import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { slugOf } from '../../text/slug.ts';
import { listBuiltInLectures } from './library.ts';
import { parseSlide } from './slide-content.ts';
import { textSlidesOf } from './text-slides.ts';

const CLASS_MINUTES = 45;
const WORDS_PER_MINUTE = 130;
const SCREENS_PER_MINUTE = 6;
const MAX_SLIDE_WORDS = 50;
const MAX_MEDIAN_SLIDE_WORDS = 45;

const PREDICTION = /\*Predict:\*|\| Question: |\| Caption: [^|]*\?(?= \||$)/g;
const OPTIONAL_PART = /^# Optional: /;

const lectures = listBuiltInLectures();

const countWords = (text) => text.split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)).length;

/** Leaves out the item's title, the labels inside pictures and the transcript's own field names. */
const readAloud = (screen) =>
  screen
    .replace(/^\[.*?\]/, '')
    .replace(/\| (?:Sides|Count|Figure): [^|]*/g, '')
    .replace(/\| \w+: /g, '');

/** Allows for reading every screen aloud, a minute for each prediction and ten seconds for each screen. */
const estimateMinutes = (screens) =>
  countWords(screens.map(readAloud).join(' ')) / WORDS_PER_MINUTE +
  screens.flatMap((screen) => screen.match(PREDICTION) ?? []).length +
  screens.length / SCREENS_PER_MINUTE;

const readCore = ({ title }) => {
  const path = `${import.meta.dirname}/transcripts/${slugOf(title)}.txt`;
  const screens = readFileSync(path, 'utf8').trimEnd().split('\n');
  const end = screens.findIndex((screen) => OPTIONAL_PART.test(screen));
  return end < 0 ? screens : screens.slice(0, end);
};

it('counts words, screens and the three kinds of prediction', () => {
  const screens = [
    '# Quorums / | N | 3 | / *Predict:* which?',
    '[A run] | Caption: n1 crashes. Who leads? | Sides: 1 of 3: cannot commit',
    '[A run] | Caption: n2 leads. | Question: Why? | Options: Luck / Votes',
  ];
  expect(estimateMinutes(screens)).toBeCloseTo(14 / 130 + 3 + 0.5);
});

it.each(lectures)('fits the core of $title into one class', (lecture) => {
  const core = readCore(lecture);
  expect(core.some((screen) => screen.startsWith('# Summary'))).toBe(true);
  expect(estimateMinutes(core)).toBeLessThanOrEqual(CLASS_MINUTES);
});

it.each(lectures)('puts any optional parts of $title last, and announces them', (lecture) => {
  const isOptional = lecture.units.map(({ title }) => title.startsWith('Optional: '));
  expect(isOptional).toEqual(isOptional.toSorted());
  expect(lecture.description.includes('Optional')).toBe(isOptional.includes(true));
  const shown = textSlidesOf(lecture).map(({ title }) => title);
  expect(shown).toEqual(expect.arrayContaining(lecture.units.map(({ title }) => title)));
});

it.each(lectures)('keeps the slides of $title short', (lecture) => {
  const slides = textSlidesOf(lecture).map(({ markdown = '', paragraphs, title }) => {
    const { captions, prose } = parseSlide(markdown);
    const text = [...paragraphs, prose, ...captions.map(({ value }) => value)].join(' ');
    return { title, words: countWords(text.replace(/^\d\. /gm, '')) };
  });
  expect(slides.filter(({ words }) => words > MAX_SLIDE_WORDS)).toEqual([]);
  const counts = slides.map(({ words }) => words).toSorted((a, b) => a - b);
  expect(counts[Math.floor(counts.length / 2)]).toBeLessThanOrEqual(MAX_MEDIAN_SLIDE_WORDS);
});
