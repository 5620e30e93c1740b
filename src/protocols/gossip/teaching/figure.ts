import type { Figure, FigureInput, Figures } from '../../../kit/internal.ts';
import { formatUpdate, isLater } from '../algorithm/database.ts';
import { gossipNode } from '../algorithm/gossip.ts';
import { type Epidemic, EpidemicLog, type SpreadingPoint } from '../properties/measures.ts';
import { merkleFigures } from './merkle-figure.ts';

const TITLE = 'Infection curve';
/** The time axis grows in steps of this many cycles. */
const AXIS_STEP_CYCLES = 6;
const SERIES = [
  ['susceptible', 'neutral'],
  ['infective', 'active'],
  ['removed', 'done'],
] as const;

const createLog = (): EpidemicLog => new EpidemicLog();

/** A site that crashes while it writes the update to its disk never had it, so the curve ends with it susceptible. */
const savedPointsOf = (
  { arrivals, points, update }: Epidemic,
  nodes: FigureInput['nodes'],
): readonly SpreadingPoint[] => {
  const { length: unsavedCount } = nodes.filter(({ id, state, unsaved }) => {
    const entry = gossipNode.read(state)?.database.entries.get(update.key);
    return unsaved && arrivals.has(id) && (entry === undefined || isLater(update, entry));
  });
  const last = points.at(-1);
  if (last === undefined || unsavedCount === 0) return points;
  const susceptible = last.susceptible + unsavedCount;
  const removed = Math.max(0, last.removed - unsavedCount);
  const infective = last.infective + last.removed - removed - unsavedCount;
  return points.with(-1, { ...last, susceptible, infective, removed });
};

/** The numbers of susceptible, infective and removed sites since the latest update of a key on the stage. */
const infectionCurve = ({ nodes, nowMicros, observe, shownKeys }: FigureInput): Figure[] => {
  const log = observe(createLog);
  if (log === null)
    return [{ id: 'infection-curve', title: TITLE, diagrams: [], notes: ['Reading the run…'] }];
  const epidemic =
    log.epidemics.findLast(({ update }) => shownKeys?.includes(update.key)) ?? log.epidemics.at(-1);
  const hasEntries = nodes.some(({ state }) => gossipNode.read(state)?.database.entries.size);
  if (epidemic === undefined && hasEntries) {
    const note =
      'These entries were on the sites’ disks at the start. Write a value to see it spread.';
    return [{ id: 'infection-curve', title: TITLE, diagrams: [], notes: [note] }];
  }
  const cycleMicros = gossipNode.read(nodes[0]?.state ?? null)?.self.parameters.cycleLength ?? 1;
  const cyclesAt = (micros: number): number =>
    (micros - (epidemic?.injectedAtMicros ?? nowMicros)) / cycleMicros;
  const points = epidemic ? savedPointsOf(epidemic, nodes) : [];
  const latest = points.at(-1) ?? {
    atMicros: nowMicros,
    susceptible: nodes.length,
    infective: 0,
    removed: 0,
  };
  // Once nothing changes, the axis stops growing so that the curve stays legible.
  const cycles = Math.min(cyclesAt(nowMicros), 2 * cyclesAt(latest.atMicros) + AXIS_STEP_CYCLES);
  const areOthersSpreading = log.epidemics.some((each) => each !== epidemic && each.infective > 0);
  return [
    {
      id: 'infection-curve',
      title: TITLE,
      notes: areOthersSpreading
        ? ['The curve and the sites’ colours follow this update. Others are spreading too.']
        : [],
      subtitle: epidemic === undefined ? 'no update yet' : formatUpdate(epidemic.update),
      diagrams: [
        {
          kind: 'series',
          x: {
            label: 'cycles since the update',
            maximum: AXIS_STEP_CYCLES * Math.max(1, Math.ceil(cycles / AXIS_STEP_CYCLES)),
          },
          y: { label: 'sites', maximum: nodes.length },
          series: SERIES.map(([label, colour]) => ({
            label,
            colour,
            isShaded: label === 'infective',
            points: [...points, { ...latest, atMicros: nowMicros }].map((point) => [
              cyclesAt(point.atMicros),
              point[label],
            ]),
          })),
        },
      ],
    },
  ];
};

/** The Merkle tree, if the sites compare one, and the infection curve. */
export const figures: Figures = (input) => [...merkleFigures(input), ...infectionCurve(input)];
