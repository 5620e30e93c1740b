import { useState } from 'react';
import { type StoreApi, useStore } from 'zustand';
import { killOrRestart } from '../../session/actions/node-actions.ts';
import { crashCommands } from '../../session/commands/crash.ts';
import { useContextSession, useSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { Button } from '../../ui/Button.tsx';
import { type Box, distanceToBox, type Point } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { textBoxesOf } from '../layout/text-boxes.ts';
import { HALO_PIXELS } from '../nodes/glyph-geometry.ts';
import { buttonCoversMark, placeButton } from './place-button.ts';
import styles from './StageMenu.module.css';

const BUTTON_PIXELS = { width: 60, height: 24 };
const GAP_PIXELS = 3;
/**
 * The text widths of a crashed server, in the order of `TextWidths`: the role “Down”, no region, a row of chips and the
 * note “on disk”.
 */
const CRASHED_WIDTHS = [48, 0, 64, 64] as const;

interface CrashButtonProps {
  readonly id: NodeId;
  readonly layout: StageLayout;
  /** CSS pixels per stage unit. */
  readonly scale: number;
  readonly obstacles: readonly Box[];
  /** The boxes of the nodes' discs, rows of chips and notes, such as “on disk”. */
  readonly texts: readonly Box[];
  /** The boxes of the counts, badges and tags on the stage. */
  readonly markStore: StoreApi<readonly Box[]>;
}

/** The Crash or Restart button beside the selected server's disc. */
export const CrashButton = ({
  id,
  layout,
  scale,
  obstacles,
  texts,
  markStore,
}: CrashButtonProps) => {
  const session = useContextSession();
  const kind = useSession(({ run }) => run && killOrRestart(run.world, id)?.kind);
  const { metrics, points, size } = layout;
  const centre = points.get(id);
  const annotations = useStore(markStore);
  const [isPointedAt, setIsPointedAt] = useState(false);
  const [placed, setPlaced] = useState<{ readonly slot: string; readonly point: Point }>();
  if (centre === undefined) return null;
  const isBeside = (box: Box): boolean => distanceToBox(centre, box) > 0;
  // The button must stay under the pointer after a crash, so it leaves room for the “on disk” note that appears then.
  const noteRoom = textBoxesOf(layout, { [id]: CRASHED_WIDTHS }, [id]);
  const marks = [...annotations, ...[...texts, ...noteRoom].filter(isBeside)];
  const button = { width: BUTTON_PIXELS.width / scale, height: BUTTON_PIXELS.height / scale };
  const slot = [centre.x, centre.y, metrics.radius, scale].join();
  // Keep the button still as labels come and go. It moves only with its server, or to uncover a badge such as “in both”
  // while the pointer is elsewhere.
  if (placed?.slot !== slot || (!isPointedAt && buttonCoversMark(placed.point, button, marks))) {
    const point = placeButton(
      centre,
      metrics.radius + HALO_PIXELS + GAP_PIXELS,
      button,
      size,
      obstacles.filter(isBeside),
      marks,
    );
    if (placed?.slot !== slot || !buttonCoversMark(point, button, marks))
      setPlaced({ slot, point });
  }
  const point = placed?.point;
  if (point === undefined || (kind !== 'kill' && kind !== 'restart')) return null;
  const label = kind === 'kill' ? 'Crash' : 'Restart';
  const perform = (): void => {
    // Open the server's panel, which shows what the crash loses or what the restart brings back.
    session.selectOnStage({ kind: 'node', id });
    session.intervene({ kind, node: id });
  };
  return (
    <Button
      className={styles['crash'] ?? ''}
      style={{ ...BUTTON_PIXELS, left: point.x * scale, top: point.y * scale }}
      aria-label={`${label} this server`}
      data-kind={kind}
      data-tip-obstacle=""
      shortcut={crashCommands.toggleCrash}
      onPointerEnter={() => setIsPointedAt(true)}
      onPointerLeave={() => setIsPointedAt(false)}
      // Ignore the second click of a double click, which would restart the server that has just crashed.
      onClick={({ detail }) => detail < 2 && perform()}
    >
      {label}
    </Button>
  );
};
