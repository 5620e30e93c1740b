import { expect, it } from 'vitest';
import { countPresented, START_MARK } from './presented-frames.ts';

const at = (name, millis, pid = 1) => ({
  name,
  ph: 'I',
  ts: 5_000_000 + 1_000 * millis,
  pid,
  tid: 1,
});
const trace = (frames, ...others) => [
  { ...at(START_MARK, 0), args: { data: { startTime: 0 } } },
  ...frames.map((millis) => at('DrawFrame', millis)),
  ...others,
];
const everyFrame = Array.from({ length: 50 }, (_, index) => 20 * (index + 1));

it('counts the page’s own frames, and the gaps over 100 ms as stills', () => {
  const frames = everyFrame.filter((millis) => millis <= 200 || millis >= 500);
  expect(countPresented(trace(frames, at('DrawFrame', 300, 2)), 1_000)).toMatchObject({
    framesPerSecond: 36,
    stillShare: 0.3,
  });
});

it('counts a frame as moving only once the screen has a mark, and while that mark moves', () => {
  const events = trace(everyFrame, at('Commit', 190), at('ActivateLayerTree', 210));
  const keyframes = [0, 1].map((offset) => ({
    offset,
    transform: `translate(${99 * offset}px,0px)`,
  }));
  const animation = { keyframes, startMillis: 0, durationMillis: 500 };
  const moving = (log) => countPresented(events, 1_000, log).movingFramesPerSecond;
  expect(moving([{ atMillis: 0, mark: 0, transform: '', animation }])).toBe(15);
  expect(moving([{ atMillis: 0, mark: 0, transform: 'translate(5px, 5px)' }])).toBe(1);
  expect(moving([])).toBe(0);
});
