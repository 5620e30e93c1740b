import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { shallow } from 'zustand/vanilla/shallow';
import { type SessionState, useContextSession, useSession } from '../../session/store.ts';
import { useIsNearQuestion } from '../../session/story/use-is-near-question.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Box } from '../layout/geometry.ts';
import { centreOf } from '../quorums/place-label.ts';
import { stageViewModelOf } from '../use-stage.ts';
import styles from './LaggingReplicaTags.module.css';
import { laggingReplicas } from './marked-replicas.ts';
import { LAGGING_TAG_SIZE, placeLaggingTags, type TagObstacles } from './place-tags.ts';

const NO_TAGS: ReadonlyMap<NodeId, Box> = new Map();

/** The tag of a replica that lags, centred on the origin. */
export const LaggingReplicaTag = () => {
  const { height, width } = LAGGING_TAG_SIZE;
  return (
    <g className={styles['tag']}>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} />
      <text y={4.5}>behind</text>
    </g>
  );
};

/**
 * Returns the replicas that are behind. The component re-renders only when that list changes, although the replicas are
 * compared after every event.
 */
const useLaggingReplicas = (): readonly NodeId[] => {
  const select = useMemo(() => {
    let known: { readonly inputs: readonly unknown[]; readonly ids: readonly NodeId[] } | undefined;
    return (state: SessionState): readonly NodeId[] => {
      const { mode, run } = state;
      const view = stageViewModelOf(state);
      // Unless playing, the time is an input too: an update becomes overdue as time passes, even if nothing else on the
      // stage changes.
      const inputs = [view, mode === 'playing' || run?.nowMicros];
      if (known === undefined || !shallow(inputs, known.inputs))
        known = { inputs, ids: run && view ? laggingReplicas(run, view, mode === 'playing') : [] };
      return known.ids;
    };
  }, []);
  return useSession(useShallow(select));
};

/**
 * Returns the box of the "behind" tag for each lagging replica. There are none near a question, whose answer they could
 * give away.
 */
export const useLaggingTagBoxes = ({
  boundaries,
  layout,
  links,
  sides,
  texts,
}: TagObstacles): ReadonlyMap<NodeId, Box> => {
  const session = useContextSession();
  const isAtViolation = useSession(({ harm }) => harm?.isStop === true);
  // Also hide the tags at a violation, whose label needs the room, and on the smallest nodes, which have no room.
  const isHidden =
    useIsNearQuestion() || isAtViolation || ['tiny', 'dot'].includes(layout.metrics.detail);
  const ids = useLaggingReplicas();
  const nodes = useSession((state) => (ids.length > 0 ? stageViewModelOf(state)?.nodes : null));
  return useMemo(() => {
    const view = stageViewModelOf(session.store.getState());
    return view && nodes && !isHidden
      ? placeLaggingTags(ids, view, { boundaries, layout, links, sides, texts })
      : NO_TAGS;
  }, [session, ids, nodes, isHidden, boundaries, layout, links, sides, texts]);
};

/** Draws the tags of the replicas that are behind. */
export const LaggingReplicaTags = ({ boxes }: { readonly boxes: ReadonlyMap<NodeId, Box> }) =>
  [...boxes].map(([id, box]) => {
    const { x, y } = centreOf(box);
    return (
      <g key={id} transform={`translate(${x} ${y})`} data-tagged={id}>
        <LaggingReplicaTag />
      </g>
    );
  });
