import {
  type Cut,
  type FigureBox,
  type FigureInput,
  type Figures,
  type GridDiagram,
  type MessageInFlight,
  messageIdOf,
  nodeHeading,
  recentEvents,
  type SequenceDiagram,
  sum,
} from '../../../kit/internal.ts';
import { snapshotNode } from '../algorithm/snapshot.ts';
import { recordedMoney } from '../algorithm/state.ts';
import { crossingOf, type Journey, type RecordedCut, readCuts, readJourneys } from './cuts.ts';

/** The colour of transfers on the stage. */
const IN_TRANSIT = { value: 'money in transit' } as const;

const PHASES = ['before', 'snapshot', 'after'];
/** The number of transfers drawn on each side of the cut, besides those that cross it. */
const CONTEXT = 2;
const MAX_ARROWS = 60;

const journeysAround = (journeys: readonly Journey[], cut: RecordedCut): readonly Journey[] => {
  const first = cut.points.get(cut.initiator)?.event.index ?? 0;
  const transfers = journeys.filter(({ sent }) => sent.message.type === 'transfer');
  const split = transfers.filter(({ start }) => start.index < first).length;
  const near = transfers.slice(Math.max(0, split - CONTEXT), split + CONTEXT);
  const isMarker = ({ message }: MessageInFlight): boolean =>
    Reflect.get(message, 'initiator') === cut.initiator &&
    Reflect.get(message, 'number') === cut.number;
  return journeys
    .filter((each) => near.includes(each) || isMarker(each.sent) || crossingOf(each, cut) !== null)
    .slice(0, MAX_ARROWS);
};

/** Draws the cut with the events before, during and after the recordings spread evenly over three columns. */
const cutDiagram = (
  input: FigureInput,
  journeys: readonly Journey[],
  cut: RecordedCut | undefined,
): SequenceDiagram => {
  const shown = cut === undefined ? journeys.slice(-CONTEXT) : journeysAround(journeys, cut);
  const points = [...(cut?.points ?? [])];
  const recordings = points.map(([, { event }]) => event.index);
  const now = input.eventCount;
  const phaseOf = (index: number): number => {
    if (index < Math.min(...recordings)) return 0;
    return points.length === input.nodes.length && index > Math.max(...recordings) ? 2 : 1;
  };
  const indices = [
    ...new Set([
      ...recordings,
      ...shown.flatMap(({ start, end }) => [start.index, end?.index ?? now]),
    ]),
  ].sort((a, b) => a - b);
  const positionOf = (index: number): number => {
    const column = indices.filter((each) => phaseOf(each) === phaseOf(index));
    return phaseOf(index) + (column.indexOf(index) + 0.5) / column.length;
  };
  return {
    kind: 'sequence',
    lifelines: input.nodes.map(({ id }) => ({ ...nodeHeading(input, id), outages: [] })),
    steps: PHASES.slice(0, phaseOf(now) + 1),
    remainingPhases: PHASES.slice(phaseOf(now) + 1),
    cut: points.map(([lifeline, { event, label }]) => ({
      lifeline,
      label,
      position: positionOf(event.index),
    })),
    arrows: shown.map((journey) => {
      const { sent, label, start, end, isLost } = journey;
      const colour = sent.message.type === 'marker' ? 'neutral' : IN_TRANSIT;
      const status = isLost ? 'lost' : 'in flight';
      return {
        id: messageIdOf(sent),
        from: sent.from,
        to: sent.to,
        label,
        start: positionOf(start.index),
        end: positionOf(end?.index ?? now),
        status: end === null ? status : 'delivered',
        progress: end === null ? 0.7 : 1,
        colour: cut !== undefined && crossingOf(journey, cut) === 'backwards' ? 'bad' : colour,
      };
    }),
  };
};

/** The latest snapshot: its cut, and the recorded balances and channels. */
export const figures: Figures = (input) => {
  const events = recentEvents(input);
  const cut = readCuts(events).at(-1);
  const recordings = input.nodes.map(({ state }) => {
    const recording = snapshotNode.of(state).recordings.get(cut?.initiator ?? '');
    return recording?.number === cut?.number ? recording : undefined;
  });
  const table: GridDiagram = {
    kind: 'grid',
    columns: [{ label: 'balance' }, ...input.nodes.map(({ id }) => ({ label: `from ${id}` }))],
    rows: input.nodes.map(({ id }, index) => {
      const recording = recordings[index];
      const cell = (
        amount: number,
        isFinal: boolean,
        colour: 'caution' | typeof IN_TRANSIT,
      ): FigureBox =>
        recording === undefined
          ? { text: '–', style: 'dashed' }
          : {
              text: `$${amount}`,
              style: isFinal ? 'filled' : 'outlined',
              colour: amount > 0 ? colour : 'neutral',
            };
      const channels = input.nodes.map(({ id: from }) =>
        from === id
          ? null
          : cell(
              recording?.inTransit.get(from) ?? 0,
              recording?.closed.includes(from) === true,
              IN_TRANSIT,
            ),
      );
      return {
        label: id,
        node: id,
        cells: [cell(recording?.balance ?? 0, true, 'caution'), ...channels],
      };
    }),
    legend: { filled: 'recorded', outlined: 'still recording', dashed: 'no marker yet' },
  };
  const total = sum(recordings.flatMap((each) => each ?? []).map(recordedMoney));
  return [
    {
      id: 'cut-and-recorded-state',
      title: 'Cut and recorded state',
      subtitle: `${cut === undefined ? '' : `${cut.initiator}’s snapshot, `}recorded: $${total}`,
      diagrams: [cutDiagram(input, readJourneys(events, input.protocol), cut), table],
    },
  ];
};

/** The recent snapshots, for the space-time diagram. */
export const cuts = (input: FigureInput): readonly Cut[] => {
  const events = recentEvents(input);
  const journeys = readJourneys(events, input.protocol);
  return readCuts(events).map((cut) => ({
    points: [...cut.points].map(([node, { event, label }]) => ({
      node,
      atMicros: event.atMicros,
      label,
    })),
    crossings: journeys.flatMap((journey) => {
      const { sent, start, end, label } = journey;
      const direction = crossingOf(journey, cut);
      return direction === null || end === null
        ? []
        : [
            {
              from: { node: sent.from, atMicros: start.atMicros },
              to: { node: sent.to, atMicros: end.atMicros },
              label,
              direction,
            },
          ];
    }),
  }));
};
