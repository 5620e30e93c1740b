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

/** The label of an action that can be moved. A click picks it up, and so does a drag, which goes on along the band. */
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
        // The timeline would begin to scrub.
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
