import { useOwnSession, useSession } from '../../session/store.ts';
import { MAX_SCALE } from '../../session/view/camera.ts';
import { FitIcon, MinusIcon, PlusIcon } from '../../ui/control-icons.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import styles from './ZoomButtons.module.css';
import type { Corner } from './zoom-corner.ts';

const STEP = 1.4;

interface ZoomButtonsProps {
  /** The corner in which the buttons cover the least. */
  readonly corner: Corner;
  /** Whether nodes hide details that zooming in would reveal. */
  readonly hidesSomething: boolean;
}

/** The zoom controls, shown when the stage is zoomed or zooming would reveal more. */
export const ZoomButtons = ({ corner, hidesSomething }: ZoomButtonsProps) => {
  const session = useOwnSession();
  const scale = useSession(({ camera }) => camera.scale);
  if (scale === 1 && !hidesSomething) return null;
  return (
    <div
      className={styles['buttons']}
      data-corner={corner}
      data-zoomed={scale > 1}
      role="toolbar"
      aria-label="Zoom"
    >
      <IconButton
        label="Zoom in"
        shortcut="Z"
        className={styles['button'] ?? ''}
        disabled={scale >= MAX_SCALE}
        onClick={() => session.zoomBy(STEP)}
      >
        <PlusIcon />
      </IconButton>
      {scale > 1 && (
        <>
          <IconButton
            label="Zoom out"
            shortcut="Shift+Z"
            className={styles['button'] ?? ''}
            onClick={() => session.zoomBy(1 / STEP)}
          >
            <MinusIcon />
          </IconButton>
          <IconButton
            label="Zoom to fit"
            shortcut="0"
            className={styles['button'] ?? ''}
            onClick={session.fitStage}
          >
            <FitIcon />
          </IconButton>
        </>
      )}
    </div>
  );
};
