import { FONT, textWidth } from '../../../figures/text.ts';
import type { RequestWaitBreakdown } from '../../../narration/waits.ts';
import type { Micros } from '../../../sim/data/time.ts';

/** The time axis of one or more diagrams. Times count from each request's own start. */
export interface WaitAxis {
  readonly endMicros: Micros;
  /** The moments at which something happens. */
  readonly times: readonly Micros[];
  /** The longest gap between two of `times` that is drawn to scale. A longer gap is compressed to this length. */
  readonly longestGapMicros: Micros;
  /** The widths of the nodes' names, without and with their regions. */
  readonly nameWidth: number;
  readonly headingWidth: number;
}

/**
 * The axis compresses gaps once one is `from` times as long as the slowest message's delay. A compressed gap is drawn
 * `to` times as long as that delay.
 */
const FOLD_IN_MESSAGES = { from: 6, to: 2 } as const;
const HEADING_GAP = 7;

/**
 * The axis extends to at most this multiple of the longest wait, in order to show late messages. A longer axis would
 * squeeze the wait itself.
 */
const MAX_EXTENSION = 2;

/**
 * If a write takes long to reach a second region, that final gap is compressed, but to no less than this fraction of
 * the longest wait.
 */
const MIN_TAIL_SHARE = 0.5;

const longestGapIn = (times: readonly Micros[]): Micros =>
  times.reduce((most, time, index) => Math.max(most, time - (times[index - 1] ?? 0)), 0);

/**
 * Returns a time axis on which the given requests' waits can be compared. It extends until each write has reached a
 * second region.
 */
export const waitAxisOf = (waits: readonly RequestWaitBreakdown[]): WaitAxis => {
  const moments = waits.flatMap(({ elections, messages, micros, outages, request, steps }) => [
    micros,
    ...[
      ...[...steps, ...messages].flatMap(({ fromMicros, toMicros }) => [fromMicros, toMicros]),
      ...outages.flatMap(({ fromMicros, toMicros }) => [fromMicros, toMicros ?? fromMicros]),
      ...elections.map(({ atMicros }) => atMicros),
    ].map((atMicros) => Math.max(0, atMicros - request.invokedAtMicros)),
  ]);
  const spreads = waits.flatMap(({ request, spread }) =>
    spread
      ? [spread.message?.fromMicros ?? spread.atMicros, spread.atMicros].map((atMicros) =>
          Math.max(0, atMicros - request.invokedAtMicros),
        )
      : [],
  );
  const sorted = [...new Set([0, ...moments])].sort((one, other) => one - other);
  const longest = Math.max(...waits.map(({ micros }) => micros));
  const limit = MAX_EXTENSION * longest;
  const hasTail = spreads.some((time) => time > limit);
  const lastMicros = Math.max(1, Math.min(limit, sorted.at(-1) ?? 0));
  const near = [...sorted.filter((time) => time <= lastMicros), ...(hasTail ? [] : [lastMicros])];
  const times = [...new Set([...near, ...spreads])].sort((one, other) => one - other);
  const endMicros = times.at(-1) ?? lastMicros;
  const slowest = waits
    .flatMap(({ messages }) => messages)
    .reduce(
      (most, { fromMicros, isDelayed, toMicros }) =>
        isDelayed ? most : Math.max(most, toMicros - fromMicros),
      0,
    );
  const folds = slowest > 0 && longestGapIn(near) > FOLD_IN_MESSAGES.from * slowest;
  // If there is a long final gap, choose a limit that compresses only that gap and none before it.
  const unfolded = hasTail ? Math.max(1, longestGapIn(near), MIN_TAIL_SHARE * longest) : endMicros;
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
    longestGapMicros: folds ? FOLD_IN_MESSAGES.to * slowest : unfolded,
    nameWidth,
    headingWidth:
      nameWidth +
      widthOf(
        nodes.map(({ region }) => region ?? ''),
        FONT.small,
      ),
  };
};
