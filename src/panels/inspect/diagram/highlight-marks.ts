import type { RunHistory } from '../../../session/history/run-history.ts';
import type { CausalHighlight } from '../../../session/view/causal-highlight.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { PixelLine } from './message-line.ts';

/** A highlighted event and the edge from its cause. */
export interface HighlightMark {
  readonly event: number;
  readonly x: number;
  /** The y position of the event's lifeline, or null for an event that affects the whole cluster. */
  readonly y: number | null;
  /** The node's epoch (term, view or ballot) or tone at this event, which determines the mark's colour. */
  readonly hue: ReturnType<RunHistory['hueAt']>;
  /**
   * The message line or lifeline segment that leads from the event's cause to the event. Null for the first event of a
   * chain.
   */
  readonly way: PixelLine | null;
}

/**
 * The most highlighted events that are drawn. More would blur together, so only those nearest to the selected event are
 * kept.
 */
const MAX_MARKS = 2_000;

/** The run data needed for highlighting. */
export interface RunDataForHighlights {
  readonly records: Pick<Run['records'], 'at'>;
  readonly events: Pick<Run['events'], 'atMicrosOf' | 'causeOf'>;
}

/** Selects the highlighted events that may appear on a sheet, without loading their records. */
const onSheet = (
  { direction, events: highlight }: CausalHighlight,
  { events }: RunDataForHighlights,
  xOf: (micros: number) => number,
  width: number,
): readonly number[] => {
  const near: number[] = [];
  for (const event of highlight) {
    const atMicros = events.atMicrosOf(event);
    if (atMicros === undefined || xOf(atMicros) < 0) continue;
    if (xOf(events.atMicrosOf(events.causeOf(event)) ?? atMicros) > width) continue;
    near.push(event);
  }
  return direction === 'past' ? near.slice(-MAX_MARKS) : near.slice(0, MAX_MARKS);
};

/** Positions highlighted events and their causal edges on a sheet, in pixels. */
export const highlightMarks = (
  highlight: CausalHighlight,
  run: RunDataForHighlights,
  history: RunHistory,
  xOf: (micros: number) => number,
  yOf: (node: string) => number | null,
  width: number,
): readonly HighlightMark[] => {
  const marks: HighlightMark[] = [];
  const { records } = run;
  for (const event of onSheet(highlight, run, xOf, width)) {
    const record = records.at(event);
    if (record === undefined) continue;
    const isOfMessage = record.kind === 'deliver' || record.kind === 'lost';
    const cause = highlight.events.has(record.cause) ? records.at(record.cause) : undefined;
    const startMicros = isOfMessage
      ? record.message.sentAtMicros
      : (cause?.atMicros ?? record.atMicros);
    const x = xOf(record.atMicros);
    const startX = xOf(startMicros);
    if (Math.max(x, startX) < 0 || Math.min(x, startX) > width) continue;
    const node = record.kind === 'lost' ? record.message.to : record.node;
    const y = node === null ? null : yOf(node);
    if (node !== null && y === null) continue;
    const from = isOfMessage ? record.message.from : (cause?.node ?? null);
    const startY = from === null ? null : yOf(from);
    const way =
      cause === undefined || y === null || startY === null
        ? null
        : { x1: startX, y1: startY, x2: x, y2: y };
    marks.push({ event, x, y, hue: history.hueAt(node, event + 1), way });
  }
  return marks;
};
