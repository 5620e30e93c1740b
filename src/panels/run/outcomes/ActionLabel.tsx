import { useRef } from 'react';
import { tipAttributes } from '../../../ui/Button.tsx';
import { Prose } from '../../common/Prose.tsx';
import { preloadRuler } from '../moments/RulerSlot.tsx';
import styles from './OutcomeTimeline.module.css';
import type { TimelineMark } from './timeline.ts';
import { DRAG_PIXELS } from './use-mark-drag.ts';

interface ActionLabelProps {
  readonly mark: TimelineMark;
  readonly colour: string;
  readonly onPickUp: () => void;
}

/** The label of an action that can be moved. A click picks it up, and so does a drag, which goes on along the band. */
export const ActionLabel = ({ colour, mark: { labelX, outcome }, onPickUp }: ActionLabelProps) => {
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
      onPointerEnter={preloadRuler}
      onPointerDown={(event) => {
        // The timeline would begin to scrub.
        event.stopPropagation();
        event.currentTarget.setPointerCapture(event.pointerId);
        pressX.current = event.clientX;
      }}
      onPointerMove={({ clientX }) => {
        if (pressX.current === null || Math.abs(clientX - pressX.current) < DRAG_PIXELS) return;
        pressX.current = null;
        onPickUp();
      }}
      onLostPointerCapture={() => {
        pressX.current = null;
      }}
      onClick={onPickUp}
    >
      <Prose text={outcome.label} />
    </button>
  );
};
