import { useRef } from 'react';
import { tipAttributes } from '../../../ui/Button.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { preloadMoveActionRuler } from '../moments/MoveActionRulerSlot.tsx';
import styles from './OutcomeTimeline.module.css';
import type { TimelineMark } from './timeline.ts';
import { DRAG_THRESHOLD_PIXELS } from './use-timeline-mark-drag.ts';

interface MovableActionLabelProps {
  readonly mark: TimelineMark;
  readonly colour: string;
  readonly onPickUp: () => void;
}

/**
 * The timeline label of an action that can be moved in time. Clicking it starts the move. So does dragging it, and the
 * drag then continues on the band of moments that appears.
 */
export const MovableActionLabel = ({
  colour,
  mark: { labelX, outcome },
  onPickUp,
}: MovableActionLabelProps) => {
  const pressX = useRef<number | null>(null);
  return (
    <button
      type="button"
      className={`${styles['label']} ${styles['movable']}`}
      style={{
        translate: `${Math.round(labelX ?? 0)}px`,
        color: outcome.isInvited ? undefined : colour,
      }}
      data-invited={outcome.isInvited}
      aria-label={`Move ${outcome.label}`}
      {...tipAttributes({ tip: 'Move this action to another moment' })}
      onPointerEnter={preloadMoveActionRuler}
      onPointerDown={(event) => {
        // Stop the event here, or the timeline would start scrubbing.
        event.stopPropagation();
        event.currentTarget.setPointerCapture(event.pointerId);
        pressX.current = event.clientX;
      }}
      onPointerMove={({ clientX }) => {
        if (pressX.current === null || Math.abs(clientX - pressX.current) < DRAG_THRESHOLD_PIXELS)
          return;
        pressX.current = null;
        onPickUp();
      }}
      onLostPointerCapture={() => {
        pressX.current = null;
      }}
      onClick={onPickUp}
    >
      <SentenceWithValues text={outcome.label} />
    </button>
  );
};
