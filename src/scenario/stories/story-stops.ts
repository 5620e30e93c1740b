import type { Micros } from '../../sim/data/time.ts';
import type { AwaitedAction, Caption, Pointer, Prediction } from '../../sim/scenario/scenario.ts';
import { parseSubject, type StopSubject } from './subject.ts';

/** The captions of one instant, at which playback pauses. */
export interface StoryStop {
  readonly atMicros: Micros;
  readonly text: string;
  readonly subject: StopSubject;
  readonly ask: Prediction | null;
  readonly points: readonly Pointer[];
  readonly awaits: AwaitedAction | null;
  /** Set where something breaks, or the story ends. At any other stop, Play only holds for its reading time. */
  readonly pausesPlay?: boolean;
  /** Set if the stop comes before an action of its own instant. Any other stop shows every event of its instant. */
  readonly eventCount?: number;
}

/** A slow reader reads 2.5 words per second, and first needs time to find the text. */
const WORDS_A_SECOND = 2.5;
const LOOKING_MILLIS = 1_000;

const wordsIn = (text: string): number => text.split(/\s+/u).filter((word) => word !== '').length;

/** Returns the minimum time to display a text. */
export const readingMillis = (text: string): number =>
  (wordsIn(text) / WORDS_A_SECOND) * 1_000 + LOOKING_MILLIS;

/** Returns a story's stops in time order. Captions with the same time form one stop. */
export const stopsOf = (captions: readonly Caption[] | undefined): readonly StoryStop[] => {
  const stops: Omit<StoryStop, 'subject'>[] = [];
  const ordered = [...(captions ?? [])].sort((one, other) => one.atMicros - other.atMicros);
  for (const { atMicros, text, ask = null, points = [], awaits = null } of ordered) {
    const last = stops.at(-1);
    if (last?.atMicros !== atMicros) {
      stops.push({ atMicros, text, ask, points, awaits });
      continue;
    }
    stops[stops.length - 1] = {
      atMicros,
      text: `${last.text} ${text}`,
      ask: last.ask ?? ask,
      points: [...last.points, ...points],
      awaits: last.awaits ?? awaits,
    };
  }
  return stops.map((stop) => ({ ...stop, subject: parseSubject(stop.text) }));
};

/** Returns the index of the last stop at or before a time, or -1. */
export const stopIndexAt = (stops: readonly StoryStop[], micros: number): number =>
  stops.findLastIndex(({ atMicros }) => atMicros <= micros);
