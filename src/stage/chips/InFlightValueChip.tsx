import { useMemo, useRef } from 'react';
import { useContextSession, useSession } from '../../session/store.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { translate } from '../../ui/svg-translate.ts';
import { distance, ORIGIN, type Point } from '../layout/geometry.ts';
import { rectangleExitPoint } from '../links/lanes.ts';
import { pressHandlers } from '../messages/press-message.ts';
import { lostMessageOpacity } from '../messages/progress.ts';
import type { MotionTrack } from '../motion/track.ts';
import { useElementAnimator } from '../motion/use-element-animator.ts';
import { useDrawEachFrame } from '../use-stage.ts';
import styles from './Chips.module.css';
import { CHIP_DIMENSIONS } from './chip-geometry.ts';
import type { ChipFlight } from './flights.ts';
import { useChipPropsOfCopy } from './use-chip-props-of-copy.ts';
import { ValueChip } from './ValueChip.tsx';

/** The lengths of the strokes that form a moving chip's trail. They overlap, so the trail fades towards its end. */
const TRAIL_LENGTHS = [12, 22] as const;

/**
 * The number of straight segments that approximate a chip's path in an animation. Many are needed, because the chip
 * lands along a tight curve.
 */
const STEPS = 50;

/** Returns the point on a chip's edge in the given direction from its centre. */
const edgeOf = (width: number, degrees: number): Point => {
  const angle = (degrees * Math.PI) / 180;
  const far = width + CHIP_DIMENSIONS.height;
  const beyond = { x: Math.cos(angle) * far, y: Math.sin(angle) * far };
  return rectangleExitPoint(ORIGIN, beyond, width / 2, CHIP_DIMENSIONS.height / 2);
};

/**
 * Draws the arrowhead that distinguishes a travelling chip from one that a server holds, and a trail while the chip
 * moves.
 */
const Heading = ({
  degrees,
  isResting,
  width,
}: Pick<ChipFlight, 'degrees' | 'isResting' | 'width'>) => {
  const reach = distance(ORIGIN, edgeOf(width, degrees));
  return (
    <g transform={`rotate(${degrees})`}>
      {!isResting &&
        TRAIL_LENGTHS.map((length) => (
          <path key={length} className={styles['trail']} d={`M0 0H${-reach - length}`} />
        ))}
      <path className={styles['point']} d={`M${reach - 5}-7l13 7-13 7z`} />
    </g>
  );
};

/** Draws a message in flight as a chip: a small box with the value that it carries. */
export const InFlightValueChip = ({
  copy,
  degrees,
  hasMore,
  isResting,
  isUpcoming,
  lostAtMicros,
  message,
  pointAt,
  text,
  width,
}: ChipFlight) => {
  const session = useContextSession();
  const element = useRef<SVGGElement>(null);
  const id = messageIdOf(message);
  const isLost = lostAtMicros !== undefined;
  const { isLit, onFocus: _, onBlur: __, ...linked } = useChipPropsOfCopy(copy);
  const isChosen = useSession(({ hover, selection }) =>
    [hover, selection].some((each) => each?.kind === 'message' && each.id === id),
  );
  const track = useMemo((): MotionTrack => {
    const endMicros = lostAtMicros ?? message.diesAtMicros ?? message.arrivesAtMicros;
    const transformAt = (micros: number): string => {
      const { x, y } = pointAt(micros);
      return translate(x, y);
    };
    const startMicros = message.sentAtMicros;
    return { transformAt, startMicros, endMicros, stepMicros: (endMicros - startMicros) / STEPS };
  }, [lostAtMicros, message, pointAt]);
  useElementAnimator(element, track);
  useDrawEachFrame((micros) => {
    if (element.current === null) return;
    const { style } = element.current;
    style.opacity = isLost ? `${Math.min(1, 3 * lostMessageOpacity(lostAtMicros, micros))}` : '';
  });
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: M selects messages one by one from the keyboard
    <g
      ref={element}
      className={styles['flight']}
      color={linked.color}
      aria-hidden="true"
      data-message={isLost || isUpcoming ? undefined : id}
      data-upcoming={isUpcoming ? id : undefined}
      data-chosen={isChosen ? '' : undefined}
      data-carries={copy.label}
      data-lost={isLost}
      onPointerEnter={() => session.setHover({ kind: 'message', id })}
      onPointerLeave={() => session.setHover(null)}
      {...pressHandlers(session, () => id)}
    >
      {!isLost && <Heading degrees={degrees} isResting={isResting} width={width} />}
      <ValueChip
        {...linked}
        text={text}
        width={width}
        isLit={isLit || isChosen}
        isStack={hasMore}
      />
    </g>
  );
};
