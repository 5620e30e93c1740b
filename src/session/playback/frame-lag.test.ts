import { expect, it } from 'vitest';
import { type FrameLag, NO_FRAME_LAG, nextFrameLag } from './frame-lag.ts';

const FAST = 1_000 / 60;
const frames = (count: number, millis: number): number[] => Array(count).fill(millis);
const play = (
  lengths: readonly number[],
  start = nextFrameLag(NO_FRAME_LAG, FAST, false),
): FrameLag[] => {
  let strain = start;
  return lengths.map((millis) => {
    strain = nextFrameLag(strain, millis, true);
    return strain;
  });
};
const keepsAllMotion = ({ level, skipped }: FrameLag): boolean => level === 'none' && skipped === 0;

it.each([FAST, FAST / 2])(
  'keeps all motion through a slow moment among frames of %d ms',
  (fast) => {
    const moment = [...frames(120, fast), 900, 300, 120];
    expect(play([...moment, ...moment, ...moment]).every(keepsAllMotion)).toBe(true);
  },
);

it('keeps all motion on a display of 30 Hz', () => {
  expect(play(frames(300, 2 * FAST), NO_FRAME_LAG).every(keepsAllMotion)).toBe(true);
});

it('draws details in every third frame of a slow device, and stills its figures', () => {
  const strains = play(frames(30, 100));
  expect(strains.slice(3, 9).map(({ skipped }) => skipped)).toEqual([1, 2, 0, 1, 2, 0]);
  expect(strains.at(-1)?.level).toBe('slow');
});

it('keeps the figures moving at 30 frames a second', () => {
  expect(play(frames(300, 2 * FAST)).at(-1)?.level).toBe('strained');
});

it('gives all motion back within two seconds of fast frames', () => {
  const strains = play([...frames(100, 200), ...frames(120, FAST)]);
  expect(strains.slice(-10).every(keepsAllMotion)).toBe(true);
});

it('draws every frame outside Play, and ignores the long frames of a seek', () => {
  const slow = play(frames(4, 100)).at(-1) ?? NO_FRAME_LAG;
  expect([slow.skipped, nextFrameLag(slow, 100, false).skipped]).toEqual([1, 0]);
  const sought = frames(200, 100).reduce(
    (now, millis) => nextFrameLag(now, millis, false),
    NO_FRAME_LAG,
  );
  expect(play(frames(10, FAST), sought).every(keepsAllMotion)).toBe(true);
});
