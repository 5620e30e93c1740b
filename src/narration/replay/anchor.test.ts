import { expect, it } from 'vitest';
import { phaseAnchorToTime, timeToPhaseAnchor } from './anchor.ts';

const stretchOf = (gapMicros: number, ...ids: string[]) => ({
  fromMicros: 0,
  stops: [
    ...ids.map((id) => ({ type: 'phase', phase: { id } })),
    { type: 'ending', ending: {} },
  ].map((stop, index) => ({ ...stop, atMicros: (index + 1) * gapMicros })),
});
const original = stretchOf(100, 'prepare', 'promise', 'prepare', 'accept');

it('finds the second occurrence of a phase in another run', () => {
  const other = stretchOf(10, 'prepare', 'prepare', 'prepare');
  expect(phaseAnchorToTime(other, timeToPhaseAnchor(original, 300))).toEqual({
    atMicros: 20,
    isFound: true,
  });
});

it('stays before the next phase in a faster run', () => {
  const other = stretchOf(10, 'prepare', 'promise');
  expect(phaseAnchorToTime(other, timeToPhaseAnchor(original, 150)).atMicros).toBe(19);
});
