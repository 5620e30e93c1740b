import {
  crossPath,
  INK,
  label,
  path,
  type Shape,
  SOFT,
  type TextShape,
} from '../../../figures/shapes.ts';
import { FONT, textWidth } from '../../../figures/text.ts';
import { formatWaitDuration } from '../../../narration/results.ts';
import {
  describeElection,
  describeOutage,
  describeSingleRegionWindow,
  describeSkippedServers,
  electionShortName,
  listCriticalPathRounds,
  type RequestWaitBreakdown,
} from '../../../narration/waits.ts';
import { cssColour } from '../../../ui/epoch.ts';
import { spaceOutLabels } from './place-notes.ts';
import { BAR_HEIGHT } from './wait-bar.ts';
import { labelPositionsAround, type MessageLine, type WaitPlot } from './wait-plot.ts';

/** Shapes that are drawn behind the arrows, and the candidate positions for their label in order of preference. */
interface Mark {
  readonly shapes: readonly Shape[];
  readonly notes: readonly TextShape[];
}

const BAND_HEIGHT = 8;
/** The offsets along a lane at which a label is tried, so that it can avoid the arrows. */
const LANE_SHIFTS = Array.from({ length: 16 }, (_, index) => 10 * index);

const notesAlong = (
  text: string,
  x: number,
  y: number,
  style: Partial<TextShape>,
): readonly TextShape[] =>
  LANE_SHIFTS.map((shift) =>
    label(text, x + 10 + textWidth(text, FONT.small) / 2 + shift, y, style),
  );

/** Labels each round of messages just below its part of the wait bar, where no arrow passes. */
export const messageRoundLabels = (
  wait: RequestWaitBreakdown,
  { colour, left, right, xOf }: WaitPlot,
): readonly Mark[] => {
  const rounds = listCriticalPathRounds(wait).map(({ fromMicros, name, toMicros }) => {
    const [start, end] = [xOf(fromMicros) + 1, xOf(toMicros) - 1];
    const tip = `${name}: ${formatWaitDuration(toMicros - fromMicros)}`;
    return {
      bracket: path(`M${start} ${BAR_HEIGHT}v3H${Math.max(start, end)}v-3`, colour, { tip }),
      name: label(name, (start + end) / 2, BAR_HEIGHT + 11, { colour: INK, tip }),
    };
  });
  const names = spaceOutLabels(
    rounds.map(({ name }) => name),
    left,
    right,
  );
  return rounds.map(({ bracket }, index) => ({
    shapes: [bracket],
    notes: names.slice(index, index + 1),
  }));
};

/** Shades a lane while its node is down or paused, with a cross where it crashed. */
export const outageMarks = (wait: RequestWaitBreakdown, plot: WaitPlot): readonly Mark[] => {
  const { hasLane, left, right, xOf, yOf } = plot;
  const isSkipped = (node: string): boolean => wait.skips.some(({ server }) => server === node);
  const outages = wait.outages
    .filter(({ fromMicros, node }) => hasLane(node) && xOf(fromMicros) <= right)
    .map((outage): Mark => {
      const { fromMicros, node, status, toMicros } = outage;
      const [x, y] = [Math.max(left, xOf(fromMicros)), yOf(node)];
      const end = toMicros === null ? right : Math.min(right, xOf(toMicros));
      const colour = status === 'down' ? cssColour('bad') : SOFT;
      const tip = describeOutage(wait, outage);
      const crashes = status === 'down' && fromMicros > wait.request.invokedAtMicros;
      const text = crashes ? 'crashed' : `${status}${isSkipped(node) ? ', skipped' : ''}`;
      const band = `M${x} ${y - BAND_HEIGHT / 2}H${end}v${BAND_HEIGHT}H${x}Z`;
      // Omit the label of a pause during which the request was queued at this node, because the critical path already
      // labels that time.
      const isNamed =
        status === 'paused' &&
        wait.steps.some((step) => step.kind === 'queued' && step.node === node);
      return {
        shapes: [
          path(band, colour, { strokeWidth: 0, fillOpacity: 0.25, tip }),
          ...(crashes ? [path(crossPath({ x, y }), colour, { strokeWidth: 2.5, tip })] : []),
        ],
        notes: isNamed
          ? []
          : notesAlong(text, x, y, { colour, tip }).filter(
              (note, index) => index === 0 || note.x < end,
            ),
      };
    });
  const style = { colour: cssColour('bad'), tip: describeSkippedServers(wait) ?? '' };
  const cutOff = wait.skips
    .filter(({ reason, server }) => reason === 'cut-off' && hasLane(server))
    .map(({ server }) => ({
      shapes: [],
      notes: notesAlong('cut off, skipped', left, yOf(server), style),
    }));
  return [...outages, ...cutOff];
};

/** Puts a diamond where a server became the leader. */
export const electionMarks = (
  wait: RequestWaitBreakdown,
  { hasLane, right, xOf, yOf }: WaitPlot,
): readonly Mark[] =>
  wait.elections
    .filter(({ atMicros, node }) => hasLane(node) && xOf(atMicros) <= right)
    .map((election) => {
      const [x, y] = [xOf(election.atMicros), yOf(election.node)];
      const tip = describeElection(wait, election);
      return {
        shapes: [
          path(`M${x} ${y - 6}l6 6l-6 6l-6 -6Z`, INK, { strokeWidth: 0, fillOpacity: 1, tip }),
        ],
        notes: labelPositionsAround(electionShortName(election), { x, y }, { colour: INK, tip }),
      };
    });

/**
 * Extends the wait bar with a dashed box for the time in which an acknowledged write exists in only one region, and
 * marks its arrival in a second region.
 */
export const secondRegionArrivalMarks = (
  wait: RequestWaitBreakdown,
  { colour, xOf, yOf }: WaitPlot,
): readonly Mark[] => {
  const { micros, request, spread } = wait;
  if (spread === null) return [];
  const [start, x, y] = [
    xOf(request.invokedAtMicros + micros),
    xOf(spread.atMicros),
    yOf(spread.node),
  ];
  const tip = describeSingleRegionWindow(wait) ?? '';
  const text = [`only in ${spread.firstRegion}`, '1 region'].find(
    (each) => textWidth(each, FONT.small) + 4 <= x - start,
  );
  return [
    {
      shapes: [
        path(`M${start} 0.5H${x}V${BAR_HEIGHT - 0.5}H${start}`, SOFT, { isDashed: true, tip }),
        ...(text ? [label(text, (start + x) / 2, BAR_HEIGHT / 2, { colour: INK, tip })] : []),
        path(`M${x - 4} ${y}a4 4 0 1 0 8 0a4 4 0 1 0 -8 0`, colour, { strokeWidth: 2, tip }),
      ],
      notes: labelPositionsAround(
        `reaches ${spread.region}`,
        { x: x - 6, y },
        { colour, tip },
      ).slice(0, 4),
    },
  ];
};

/** Returns a label such as "arrives at … →" for each lane whose messages all arrive beyond the end of the axis. */
export const offAxisArrivalLabels = (
  { nodes, request }: RequestWaitBreakdown,
  lines: readonly MessageLine[],
  { right, yOf }: WaitPlot,
): readonly (readonly TextShape[])[] =>
  nodes.map(({ id }) => {
    const own = lines.filter(({ message }) => message.to === id && message.status === 'delivered');
    if (own.length === 0 || own.some(({ isClipped }) => !isClipped)) return [];
    const micros =
      Math.min(...own.map(({ message }) => message.toMicros)) - request.invokedAtMicros;
    return [label(`arrives at ${formatWaitDuration(micros)} →`, right, yOf(id))];
  });
