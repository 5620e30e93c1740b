import { useCallback, useState } from 'react';
import { LogicalClocks, type StampedEvent } from '../../../../check/run/logical-clocks.ts';
import type { LogicalClockKind } from '../../../../session/page/layout.ts';
import type { NodeId } from '../../../../sim/data/identifiers.ts';
import type { Cut } from '../../../../sim/protocol/figure.ts';
import type { FigureInput } from '../../../../sim/protocol/parts/presentation.ts';
import type { Protocol } from '../../../../sim/protocol/protocol.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { useAsync } from '../../../common/use-async.ts';
import { useFigureInput } from '../../../common/use-figure-input.ts';
import type { DiagramAnnotations } from './marks.ts';

const createClocks = (): LogicalClocks => new LogicalClocks();

type CutReader = ((input: FigureInput) => readonly Cut[]) | undefined;

const useCutReader = (protocol: Protocol): CutReader => {
  // Ignore a failure to load the figures' module, because the side view already reports it.
  const { value } = useAsync(
    useCallback(async () => protocol.loadFigure?.().catch(() => undefined), [protocol]),
  );
  return value?.cuts;
};

/** The annotations at the moment shown, and the actions that pick events. */
export interface AnnotationState extends DiagramAnnotations {
  readonly isComputing: boolean;
  /**
   * Picks an event for the happens-before comparison. The first pick is A, the second is B, and a third starts again
   * with a new A. Picking an event that is already picked deselects it.
   */
  readonly pick: (event: StampedEvent) => void;
  readonly moveCursor: (event: StampedEvent) => void;
}

/** Returns the cuts and timestamps for the given lifelines. */
export const useAnnotations = (
  run: Run,
  nodes: readonly NodeId[],
  clock: LogicalClockKind | null,
): AnnotationState => {
  const input = useFigureInput(run, {});
  const readCuts = useCutReader(run.protocol);
  const [chosen, setChosen] = useState<readonly StampedEvent[]>([]);
  const [cursor, moveCursor] = useState<StampedEvent>();
  const clocks = clock === null ? null : input.observe(createClocks);
  const shown = new Set(nodes);
  const events = clocks?.events.filter(({ node }) => shown.has(node)) ?? [];
  // Finds a previously chosen event among the current ones. After a rewind or an edit it may no longer exist, and the
  // choice is then dropped.
  const find = (old: StampedEvent | undefined) =>
    events.find(
      ({ index, node, atMicros }) =>
        index === old?.index && node === old.node && atMicros === old.atMicros,
    );
  const picked = chosen.flatMap((event) => find(event) ?? []);
  return {
    cuts: nodes.length === 0 ? [] : (readCuts?.(input) ?? []),
    clock,
    events,
    picked,
    cursor: find(cursor),
    isComputing: clocks === null,
    moveCursor,
    pick(event) {
      moveCursor(event);
      if (picked.includes(event)) setChosen(picked.filter((each) => each !== event));
      else setChosen(picked.length === 1 ? [...picked, event] : [event]);
    },
  };
};
