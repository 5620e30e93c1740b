import { readClock } from '../../../../runtime/clock.ts';
import { FRAME_BUDGET_MILLIS } from '../../../../session/playback/advance.ts';

/** The approximate chunk size in characters, which bounds the text held in memory. */
const LETTERS_A_PART = 1_000_000;

/** Options for assembling a file across frames. */
export interface FileOfLinesOptions {
  /** The media type of the file. */
  readonly type: string;
  /** Aborts the export, which then rejects with the signal's reason. */
  readonly signal: AbortSignal;
  /** Called after each batch with the number of lines so far. */
  readonly onProgress: (lines: number) => void;
  /** Returns the time in milliseconds. */
  readonly clock?: () => number;
  /** Resolves when the next batch may start. */
  readonly nextFrame?: () => Promise<void>;
}

/** Resolves at the next animation frame. A hidden page gets no frames, so the export deliberately pauses there. */
const systemFrame = (): Promise<void> =>
  new Promise((resolve) => requestAnimationFrame(() => resolve()));

/** Joins terminated lines into a file, yielding between batches. Rejects if producing a line throws. */
export const joinLinesIntoFile = async (
  lines: Iterable<string>,
  { type, signal, onProgress, clock = readClock, nextFrame = systemFrame }: FileOfLinesOptions,
): Promise<Blob> => {
  const parts: Blob[] = [];
  let texts: string[] = [];
  let letters = 0;
  let count = 0;
  let deadline = clock() + FRAME_BUDGET_MILLIS;
  for (const line of lines) {
    texts.push(line);
    letters += line.length;
    count += 1;
    if (letters >= LETTERS_A_PART) {
      parts.push(new Blob(texts));
      texts = [];
      letters = 0;
    }
    if (clock() < deadline) continue;
    onProgress(count);
    await nextFrame();
    signal.throwIfAborted();
    deadline = clock() + FRAME_BUDGET_MILLIS;
  }
  return new Blob([...parts, ...texts], { type });
};
