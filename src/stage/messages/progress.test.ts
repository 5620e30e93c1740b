import { describe, expect, it } from 'vitest';
import {
  LOST_MESSAGE_FADE_MICROS,
  laneProgress,
  lostMessageOpacity,
  timerRemainingFraction,
} from './progress.ts';

const message = {
  sentAtMicros: 1_000,
  arrivesAtMicros: 11_000,
  diesAtMicros: null,
  lossReason: null,
} as const;

describe('a message in flight', () => {
  it('goes from its sender to its receiver in step with virtual time', () => {
    expect(laneProgress(message, 1_000, 0.5)).toBe(0);
    expect(laneProgress(message, 3_500, 0.5)).toBe(0.25);
    expect(laneProgress(message, 11_000, 0.5)).toBe(1);
  });

  it('waits beside its receiver while it is held, so that it can be clicked', () => {
    expect(laneProgress(message, 11_001, 0.5)).toBe(0.75);
    expect(laneProgress(message, 90_000, 0.5)).toBe(0.75);
  });

  it('stops where it gets lost', () => {
    const lost = { ...message, diesAtMicros: 4_000, lossReason: 'loss' } as const;
    expect(laneProgress(lost, 3_000, 0.5)).toBe(0.2);
    expect(laneProgress(lost, 9_000, 0.5)).toBe(0.3);
  });

  it('is lost at the cut when it was sent on a cut link', () => {
    const cut = { ...message, diesAtMicros: 6_000, lossReason: 'cut' } as const;
    expect(laneProgress(cut, 3_500, 0.8)).toBe(0.4);
    expect(laneProgress(cut, 6_000, 0.8)).toBe(0.8);
  });

  it('continues from its position when it is delayed', () => {
    const delayed = {
      ...message,
      arrivesAtMicros: 21_000,
      delayed: { atMicros: 6_000, share: 0.5 },
    };
    expect(laneProgress(delayed, 6_000, 0.5)).toBe(laneProgress(message, 6_000, 0.5));
    expect(laneProgress(delayed, 13_500, 0.5)).toBe(0.75);
    expect(laneProgress(delayed, 21_000, 0.5)).toBe(1);
  });

  it('continues towards the cut when it was sent on a cut link and is delayed', () => {
    const cut = { ...message, diesAtMicros: 6_000, lossReason: 'cut' } as const;
    const delayed = { ...cut, diesAtMicros: 8_500, delayed: { atMicros: 3_500, share: 0.5 } };
    expect(laneProgress(delayed, 3_500, 0.8)).toBe(laneProgress(cut, 3_500, 0.8));
    expect(laneProgress(delayed, 8_500, 0.8)).toBe(0.8);
  });
});

describe('a timer', () => {
  it('runs down from one to zero', () => {
    const timer = { setAtMicros: 100, firesAtMicros: 300 };
    expect(timerRemainingFraction(timer, 100)).toBe(1);
    expect(timerRemainingFraction(timer, 150)).toBe(0.75);
    expect(timerRemainingFraction(timer, 300)).toBe(0);
    expect(timerRemainingFraction(timer, 900)).toBe(0);
  });
});

describe('a loss', () => {
  it('shows from when it happens and fades with virtual time', () => {
    expect(lostMessageOpacity(500, 499)).toBe(0);
    expect(lostMessageOpacity(500, 500)).toBe(1);
    expect(lostMessageOpacity(500, 500 + LOST_MESSAGE_FADE_MICROS / 2)).toBe(0.5);
    expect(lostMessageOpacity(500, 500 + LOST_MESSAGE_FADE_MICROS * 2)).toBe(0);
  });
});
