import type { PointerEvent } from 'react';
import {
  formatClientWaitInCell,
  groupAdjacent,
  momentBandCellAt,
} from '../../../narration/moments.ts';
import type { ActionBeingMoved } from '../../../session/moments/state.ts';
import { focus } from '../../../ui/focus.ts';
import { snapPointAtFraction, snapPointWidthsOf } from './band-layout.ts';
import styles from './MomentBandSlider.module.css';
import type { MoveActionRulerViewModel } from './ruler-view.ts';

interface MomentBandSliderProps {
  readonly held: ActionBeingMoved;
  readonly view: MoveActionRulerViewModel;
  readonly isWide: boolean;
}

/**
 * The slider for moving an action to another moment of a request. It shows the run's result for each moment. Its keys
 * are handled by the enclosing `MoveActionRuler`.
 */
export const MomentBandSlider = ({
  held,
  isWide,
  view: { band, ownIndex, spoken },
}: MomentBandSliderProps) => {
  const snapPoints = band.flatMap((cell) => cell.snapPoints);
  const widths = snapPointWidthsOf(band, isWide);
  // Follow any movement with the button down, not only after a press here, because a drag can begin on the action's
  // label on the timeline.
  const follow = ({ buttons, clientX, currentTarget, pointerId }: PointerEvent): void => {
    if (buttons !== 1) return;
    currentTarget.setPointerCapture(pointerId);
    const { left, width } = currentTarget.getBoundingClientRect();
    held.moveTo(snapPointAtFraction(widths, (clientX - left) / width));
  };
  return (
    <div
      ref={focus}
      className={styles['band']}
      style={{ gridTemplateColumns: widths.map((width) => `minmax(0, ${width}fr)`).join(' ') }}
      data-wide={isWide}
      role="slider"
      tabIndex={0}
      aria-label={`Moment of “${held.action.name}” after “${held.action.request.name}”`}
      aria-valuemin={0}
      aria-valuemax={snapPoints.length - 1}
      aria-valuenow={held.index}
      aria-valuetext={spoken}
      onPointerDown={follow}
      onPointerMove={follow}
    >
      {isWide &&
        groupAdjacent(snapPoints, ({ phase }) => phase).map((group) => (
          <span
            key={group[0].atMicros}
            className={styles['phase']}
            style={{ gridColumn: `span ${group.length}` }}
          >
            <span translate="no">{group[0].phase}</span>
          </span>
        ))}
      {snapPoints.map(({ atMicros }, index) => (
        <span
          key={atMicros}
          className={styles['notch']}
          data-own={index === ownIndex}
          data-held={index === held.index}
        />
      ))}
      {band.map((cell) => (
        <span
          key={cell.firstIndex}
          className={styles['cell']}
          style={{ gridColumn: `span ${cell.snapPoints.length}` }}
          data-tone={cell.tone}
          data-grave={cell.isGrave}
          data-held={cell === momentBandCellAt(band, held.index)}
        >
          <span>
            <b>{cell.label}</b>{' '}
            {(isWide || !cell.detail) && <small>{formatClientWaitInCell(cell)}</small>}
          </span>{' '}
          <small>{cell.detail}</small>
        </span>
      ))}
    </div>
  );
};
