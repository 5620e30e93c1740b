import { memo, useMemo } from 'react';
import { useOwnSession, useSession } from '../../session/store.ts';
import { useIsNearQuestion } from '../../session/story/use-is-near-question.ts';
import { textWidth } from '../labels/text-fit.ts';
import { badgeDirection } from '../layout/docks.ts';
import type { StageLayout } from '../layout/layout.ts';
import { useStageView } from '../use-stage.ts';
import { tagCentre } from './glyph-geometry.ts';
import { laggingReplicas } from './marked-replicas.ts';
import styles from './ReplicaTags.module.css';

const PAUSED_BADGE_ROOM = 16;

/** The tag of a replica that lags, centred on the origin. */
export const BehindTag = () => {
  const width = textWidth('behind') + 6;
  return (
    <g className={styles['tag']}>
      <rect x={-width / 2} y={-8} width={width} height={16} rx={8} />
      <text y={4.5}>behind</text>
    </g>
  );
};

/** Tags the upper edge of each replica that is behind, unless that could answer a question. */
export const ReplicaTags = memo(({ layout }: { readonly layout: StageLayout }) => {
  const session = useOwnSession();
  const view = useStageView((whole) => whole);
  // An update becomes overdue as time passes, even if nothing else on the stage changes.
  const pausedMicros = useSession(({ mode, run }) => (mode === 'playing' ? null : run?.nowMicros));
  const isNearQuestion = useIsNearQuestion();
  const marked = useMemo(() => {
    const { run } = session.store.getState();
    return run && view && !isNearQuestion
      ? laggingReplicas(run, view, pausedMicros === null)
      : null;
  }, [session, view, pausedMicros, isNearQuestion]);
  // These nodes are too small for a tag.
  if (layout.metrics.detail === 'tiny' || layout.metrics.detail === 'dot') return null;
  return marked?.map((id) => {
    const { x = 0, y = 0 } = layout.points.get(id) ?? {};
    const aside =
      view?.nodes.get(id)?.status === 'paused' ? PAUSED_BADGE_ROOM * badgeDirection(layout, id) : 0;
    return (
      <g
        key={id}
        transform={`translate(${x - aside} ${y + tagCentre(layout.metrics)})`}
        data-tagged={id}
      >
        <BehindTag />
      </g>
    );
  });
});
