import { cameraCommands } from '../../session/commands/camera.ts';
import { iconButtonPropsOf } from '../../session/commands/to-controls.ts';
import { useContextSession, useSession } from '../../session/store.ts';
import { MAX_CAMERA_ZOOM } from '../../session/view/camera.ts';
import { FitIcon, MinusIcon, PlusIcon } from '../../ui/control-icons.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import styles from './ZoomButtons.module.css';
import type { Corner } from './zoom-corner.ts';

interface ZoomButtonsProps {
  /** The corner in which the buttons cover the least. */
  readonly corner: Corner;
  /** Whether nodes hide details that zooming in would reveal. */
  readonly hidesSomething: boolean;
}

/** The zoom controls, shown when the stage is zoomed or zooming would reveal more. */
export const ZoomButtons = ({ corner, hidesSomething }: ZoomButtonsProps) => {
  const session = useContextSession();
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
        {...iconButtonPropsOf(cameraCommands.zoomIn, session)}
        className={styles['button'] ?? ''}
        disabled={scale >= MAX_CAMERA_ZOOM}
      >
        <PlusIcon />
      </IconButton>
      {scale > 1 && (
        <>
          <IconButton
            {...iconButtonPropsOf(cameraCommands.zoomOut, session)}
            className={styles['button'] ?? ''}
          >
            <MinusIcon />
          </IconButton>
          <IconButton
            {...iconButtonPropsOf(cameraCommands.fit, session)}
            className={styles['button'] ?? ''}
          >
            <FitIcon />
          </IconButton>
        </>
      )}
    </div>
  );
};
