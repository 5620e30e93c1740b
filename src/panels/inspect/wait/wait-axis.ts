import { FONT, textWidth } from '../../../figures/text.ts';
import type { RequestWait } from '../../../narration/waits.ts';
import type { Micros } from '../../../sim/data/time.ts';

/** The time axis of one or more diagrams. Times count from each request's own start. */
export interface WaitAxis {
  readonly endMicros: Micros;
  /** The moments at which something happens. */
  readonly times: readonly Micros[];
  /** A longer stretch between two of those moments is folded to this length. */
  readonly longestGapMicros: Micros;
  /** The widths of the nodes' names, without and with their regions. */
  readonly nameWidth: number;
  readonly headingWidth: number;
}

/** Folding begins when a gap is this many times as long as the slowest message, and leaves that many. */
const FOLD_IN_MESSAGES = { from: 6, to: 2 } as const;
const HEADING_GAP = 7;

/** Late messages may double the axis. Beyond that they would squeeze the wait itself. */
const MAX_EXTENSION = 2;

/** Returns an axis on which some waits can be compared. */
export const waitAxisOf = (waits: readonly RequestWait[]): WaitAxis => {
  const moments = waits.flatMap(({ messages, micros, request, steps }) => [
    micros,
    ...[...steps, ...messages]
      .flatMap(({ fromMicros, toMicros }) => [fromMicros, toMicros])
      .map((atMicros) => atMicros - request.invokedAtMicros),
  ]);
  const sorted = [...new Set([0, ...moments])].sort((one, other) => one - other);
  const limit = MAX_EXTENSION * Math.max(...waits.map(({ micros }) => micros));
  const endMicros = Math.max(1, Math.min(limit, sorted.at(-1) ?? 0));
  const times = [...sorted.filter((time) => time < endMicros), endMicros];
  const slowest = waits
    .flatMap(({ messages }) => messages)
    .reduce(
      (most, { fromMicros, isDelayed, toMicros }) =>
        isDelayed ? most : Math.max(most, toMicros - fromMicros),
      0,
    );
  const folds =
    slowest > 0 &&
    times.some((time, index) => time - (times[index - 1] ?? 0) > FOLD_IN_MESSAGES.from * slowest);
  const nodes = waits.flatMap((wait) => wait.nodes);
  const widthOf = (texts: readonly string[], size: number): number =>
    HEADING_GAP + Math.max(...texts.map((text) => textWidth(text, size)));
  const nameWidth = widthOf(
    nodes.map(({ id }) => id),
    FONT.normal,
  );
  return {
    endMicros,
    times,
    longestGapMicros: folds ? FOLD_IN_MESSAGES.to * slowest : endMicros,
    nameWidth,
    headingWidth:
      nameWidth +
      widthOf(
        nodes.map(({ region }) => region ?? ''),
        FONT.small,
      ),
  };
};
