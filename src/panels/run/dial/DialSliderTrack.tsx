import type { KeyboardEvent, PointerEvent } from 'react';
import {
  type DialResultZone,
  dialStrengthsOf,
  dialTimeoutMarkOf,
  formatDialStrength,
  type NetworkFaultDial,
  nameDialLinks,
  SEEDS_PER_DIAL_STRENGTH,
} from '../../../narration/dial.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';
import type { Run } from '../../../sim/run/run.ts';
import { focus } from '../../../ui/focus.ts';
import cells from '../moments/MomentBandSlider.module.css';
import styles from './DialSliderTrack.module.css';
import type { DialResultBand } from './use-dial-result-band.ts';

const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
};

/** About how many characters fit in the width of one snap point on a phone. */
const BRIEF_SNAP_POINT_CHARACTERS = 6;

const SAMPLE = `This is a sample of ${SEEDS_PER_DIAL_STRENGTH} runs at each step`;

const describeZone = ({ detail, label }: DialResultZone): string =>
  `${label}${detail && `: ${detail}`}`;

interface DialSliderTrackProps {
  readonly run: Run;
  readonly dial: NetworkFaultDial;
  readonly band: DialResultBand;
  /**
   * The loss or delay that the handle is set to. `snapPoint` is the index of its snap point, and `zone` is the part of
   * the band that contains it. A value set by a story may lie between two snap points.
   */
  readonly value: number;
  readonly snapPoint: number;
  readonly zone: DialResultZone | undefined;
  readonly isBrief: boolean;
  readonly takesFocus: boolean;
  /** Moves the handle to a value during a drag. Null cancels the drag and returns the handle to the applied value. */
  readonly onMove: (strength: number | null) => void;
  readonly onRelease: () => void;
  readonly onDone: () => void;
}

/**
 * The network dial's slider. It shows its snap points, a marker at the protocol's timeout, and the band of sampled
 * results.
 */
export const DialSliderTrack = (props: DialSliderTrackProps) => {
  const {
    band,
    dial,
    isBrief,
    snapPoint,
    onDone,
    onMove,
    onRelease,
    run,
    takesFocus,
    value,
    zone,
  } = props;
  const strengths = dialStrengthsOf(run.scenario, dial.axis);
  const mark = dialTimeoutMarkOf(run, dial);
  const moveTo = (index: number): void =>
    onMove(strengths[clamp(index, 0, strengths.length - 1)] ?? 0);
  const follow = ({ clientX, currentTarget, pointerId }: PointerEvent): void => {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const { left, width } = currentTarget.getBoundingClientRect();
    moveTo(Math.floor((strengths.length * (clientX - left)) / width));
  };
  const grab = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    follow(event);
  };
  const press = (event: KeyboardEvent): void => {
    const step = KEY_STEPS[event.key];
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (step !== undefined) moveTo(snapPoint + step);
    else if (event.key === 'Escape' || event.key === 'Enter') onDone();
    else return;
    event.preventDefault();
  };
  const spoken = [
    formatDialStrength(dial.axis, value),
    mark && snapPoint === mark.snapPoint - Number(mark.isBefore) && mark.text,
    band.isWhole ? zone && describeZone(zone) : 'Finding its effect',
  ];
  return (
    <div
      ref={takesFocus ? focus : undefined}
      className={styles['track']}
      data-whole={band.isWhole}
      role="slider"
      tabIndex={0}
      aria-label={`${dial.axis === 'loss' ? 'Loss' : dial.ends.length > 0 ? 'Extra delay' : 'Longest extra delay'} on ${nameDialLinks(dial)}`}
      aria-description={SAMPLE}
      aria-valuemin={0}
      aria-valuemax={strengths.length - 1}
      aria-valuenow={snapPoint}
      aria-valuetext={spoken.filter(Boolean).join('. ')}
      onPointerDown={grab}
      onPointerMove={follow}
      onPointerUp={onRelease}
      onPointerCancel={() => onMove(null)}
      onKeyDown={press}
      onKeyUp={onRelease}
      onBlur={onRelease}
    >
      {mark && (
        <span
          className={styles['mark']}
          style={{
            gridColumn: mark.isBefore ? `1 / ${mark.snapPoint + 1}` : `${mark.snapPoint + 1} / -1`,
          }}
          data-before={mark.isBefore}
          data-assumed={mark.isAssumed}
        >
          <span>{mark.text}</span>
          <span>{mark.brief}</span>
        </span>
      )}
      {strengths.map((each, index) => (
        <span
          key={each}
          className={styles['notch']}
          style={{ gridColumn: index + 1 }}
          data-held={index === snapPoint}
        >
          <span>{formatDialStrength(dial.axis, index === snapPoint ? value : each, isBrief)}</span>
        </span>
      ))}
      {band.zones.map((each) => (
        <span
          key={each.first}
          className={`${cells['cell']} ${styles['zone']}`}
          style={{ gridColumn: `${each.first + 1} / span ${each.count}` }}
          data-tone={each.tone}
          data-grave={each.isGrave && band.isWhole}
          data-tip={`${describeZone(each)}. ${SAMPLE}.`}
        >
          <b>{each.label}</b>
          {each.count > (isBrief ? each.detail.length / BRIEF_SNAP_POINT_CHARACTERS : 1) && (
            <small>{each.detail}</small>
          )}
        </span>
      ))}
      {band.zones.length === 0 && (
        <span className={styles['hint']}>
          {band.isWhole ? 'Drag, and send a request to see the effect.' : 'Trying each step…'}
        </span>
      )}
    </div>
  );
};
