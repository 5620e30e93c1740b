import type { ScheduleVerdict } from '../../../../check/schedules/judge-schedule.ts';
import { formatTypedStep } from '../../../../check/schedules/locking.ts';
import {
  type PrecedenceGraph,
  precedenceGraph,
} from '../../../../check/schedules/precedence-graph.ts';
import type { ScheduleRead } from '../../../../check/schedules/read-schedule.ts';
import type { GlobalVerdict } from '../../../../check/schedules/sites.ts';
import { describeFigure } from '../../../../figures/describe.ts';
import { box, type LaidOutDiagram, path } from '../../../../figures/shapes.ts';
import { FONT, textWidth } from '../../../../figures/text.ts';
import type { Figure } from '../../../../sim/protocol/figure.ts';
import type { ExportablePicture } from '../../../inspect/picture/export-figure.tsx';
import { drawLane, laneNamesWidth, withFigureBelow } from './lanes.ts';

/** A precedence graph with more transactions than this is not drawn, because it would be too dense to read. */
const MAX_DRAWN_TRANSACTIONS = 8;
const ROW_HEIGHT = 46;
const STEP_HEIGHT = 32;
const GAP = 6;
const NO_FIGURE: Figure = { title: '', diagrams: [] };

const graphFigure = (
  { edges, transactions }: PrecedenceGraph,
  cycle: readonly number[] = [],
): Figure | null => {
  if (transactions.length === 0 || transactions.length > MAX_DRAWN_TRANSACTIONS) return null;
  const isInCycle = (from: number, to: number): boolean =>
    cycle.includes(from) && cycle[(cycle.indexOf(from) + 1) % cycle.length] === to;
  return {
    title: 'Precedence graph',
    notes: ['Precedence graph'],
    diagrams: [
      {
        kind: 'graph',
        direction: 'around',
        vertices: transactions.map((each) => ({ id: `T${each}`, text: `T${each}`, layer: 0 })),
        edges: edges.map(({ from, keys, site, to }) => ({
          from: `T${from}`,
          to: `T${to}`,
          label: `${keys.join(', ')}${site ? ` (${site})` : ''}`,
          ...(isInCycle(from, to) && { colour: 'bad' }),
        })),
      },
    ],
  };
};

const layOutSteps = (
  { schedule, steps }: ScheduleRead,
  marked: readonly number[],
  room: number,
): LaidOutDiagram => {
  const drawn = steps.flatMap((typed) => {
    const { transaction = Number.NaN } = typed.step ?? typed.lock ?? {};
    const text = formatTypedStep(typed);
    return Number.isNaN(transaction)
      ? []
      : { ...typed, text, transaction, width: textWidth(text, FONT.large) + 2 * GAP };
  });
  const lanes = [...new Set(drawn.map(({ transaction }) => transaction))].sort((a, b) => a - b);
  const yOf = (transaction: number): number => (lanes.indexOf(transaction) + 0.5) * ROW_HEIGHT;
  const left = laneNamesWidth(lanes.map((each) => `T${each}`));
  const needed = drawn.reduce((sum, { width }) => sum + width + GAP, left);
  const spare = Math.min(8 * GAP, Math.max(0, Math.floor((room - needed) / drawn.length)));
  let right = left;
  const shapes = drawn.flatMap(({ lock, step, text, transaction, width: least }) => {
    const [start, y, width] = [right, yOf(transaction), least + spare / 2];
    right += least + spare + GAP;
    const isMarked = marked.some((index) => schedule[index] === step);
    return [
      // Hides the lane's line behind the text.
      path(`M${start + 2} ${y}h${width - 4}`, 'var(--panel)', { strokeWidth: 3 }),
      box(
        {
          text,
          style: isMarked ? 'filled' : lock ? 'dashed' : 'tinted',
          colour: isMarked ? 'bad' : 'accent',
        },
        { x: start + width / 2, y, width, height: STEP_HEIGHT },
      ),
    ];
  });
  return {
    width: right,
    height: lanes.length * ROW_HEIGHT,
    shapes: [...lanes.flatMap((each) => drawLane(`T${each}`, yOf(each), left, right)), ...shapes],
  };
};

/**
 * Draws a schedule with a lane for each transaction. The steps that a verdict names are highlighted, and a verdict on
 * serializability also adds the precedence graph.
 */
export const schedulePicture = (
  title: string,
  read: ScheduleRead,
  verdict: ScheduleVerdict | undefined,
): ExportablePicture => {
  const figure =
    (verdict?.cycle ?? verdict?.order) &&
    graphFigure(precedenceGraph(read.schedule), verdict?.cycle);
  return {
    title,
    description: [
      `${read.steps.map(formatTypedStep).join(' ')}.`,
      ...(figure ? describeFigure(figure) : []),
    ],
    layOut: ({ width }) =>
      withFigureBelow(layOutSteps(read, verdict?.steps ?? [], width), figure ?? NO_FIGURE, width),
  };
};

/** Draws the union of the sites' precedence graphs. Returns null if it is empty or too large. */
export const sitesPrecedenceGraphPicture = (
  title: string,
  { graph, verdict }: GlobalVerdict,
): ExportablePicture | null => {
  const figure = graphFigure(graph, verdict.cycle);
  return (
    figure && {
      title,
      description: describeFigure(figure),
      layOut: ({ width }) => withFigureBelow({ width: 0, height: 0, shapes: [] }, figure, width),
    }
  );
};
