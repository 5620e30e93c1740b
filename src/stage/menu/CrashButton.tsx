import { useMemo } from 'react';
import { killOrRestart } from '../../session/actions/node-actions.ts';
import { useOwnSession, useSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { Button } from '../../ui/Button.tsx';
import { type Box, distanceToBox } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { HALO_PIXELS } from '../nodes/glyph-geometry.ts';
import { placeButton } from './place-button.ts';
import styles from './StageMenu.module.css';

const BUTTON_PIXELS = { width: 60, height: 24 };
const GAP_PIXELS = 3;

interface CrashButtonProps {
  readonly id: NodeId;
  readonly layout: StageLayout;
  /** CSS pixels per stage unit. */
  readonly scale: number;
  readonly obstacles: readonly Box[];
}

/** Crash or Restart, beside the selected server's disc. */
export const CrashButton = ({ id, layout, scale, obstacles }: CrashButtonProps) => {
  const own = useOwnSession();
  const kind = useSession(({ run }) => run && killOrRestart(run.world, id)?.kind);
  const { metrics, points, size } = layout;
  const centre = points.get(id);
  // biome-ignore lint/correctness/useExhaustiveDependencies: labels come and go, and must not move it from under the pointer
  const point = useMemo(
    () =>
      centre &&
      placeButton(
        centre,
        metrics.radius + HALO_PIXELS + GAP_PIXELS,
        { width: BUTTON_PIXELS.width / scale, height: BUTTON_PIXELS.height / scale },
        size,
        obstacles.filter((box) => distanceToBox(centre, box) > 0),
      ),
    [centre?.x, centre?.y, metrics.radius, scale],
  );
  if (point === undefined || (kind !== 'kill' && kind !== 'restart')) return null;
  const label = kind === 'kill' ? 'Crash' : 'Restart';
  const perform = (): void => {
    // The panel shows what the crash loses, or what the restart brings back.
    own.selectOnStage({ kind: 'node', id });
    own.intervene({ kind, node: id });
  };
  return (
    <Button
      className={styles['crash'] ?? ''}
      style={{ ...BUTTON_PIXELS, left: point.x * scale, top: point.y * scale }}
      aria-label={`${label} this server`}
      data-kind={kind}
      data-tip-obstacle=""
      shortcut="K"
      // A double click must not crash and restart it at once.
      onClick={({ detail }) => detail < 2 && perform()}
    >
      {label}
    </Button>
  );
};
