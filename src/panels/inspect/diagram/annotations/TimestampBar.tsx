import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { formatTime } from '../../../../kit/presentation/words.ts';
import {
  LOGICAL_CLOCK_KINDS,
  type LogicalClockKind,
  pageLayoutActions,
} from '../../../../session/page/layout.ts';
import { pageSession } from '../../../../session/store.ts';
import { Button } from '../../../../ui/Button.tsx';
import { IconButton } from '../../../../ui/IconButton.tsx';
import type { PaintedCanvasRange } from '../painter.ts';
import styles from './Annotations.module.css';
import { eventsWithin, labelRowsBetweenLifelines, MAX_DRAWN_EVENTS } from './marks.ts';
import { describeCausalOrder, formatTimestamp } from './timestamp-text.ts';
import type { AnnotationState } from './use-annotations.ts';

interface TimestampBarProps {
  readonly state: AnnotationState;
  readonly clock: LogicalClockKind;
  readonly sheet: PaintedCanvasRange;
  readonly onReveal: (micros: number) => void;
}

const statusOf = ({
  state: { events, picked, isComputing },
  clock,
  sheet,
}: TimestampBarProps): string => {
  if (isComputing) return 'Computing timestamps…';
  const count = eventsWithin(events, sheet).length;
  if (picked.length === 0 && count > MAX_DRAWN_EVENTS) return 'Zoom in to see timestamps.';
  if (picked.length === 0 && count === 0)
    return 'Timestamps appear on the events leading up to the current time.';
  if (picked.length === 0 && labelRowsBetweenLifelines(sheet) === 0)
    return 'There is no room for labels. Pick events to read and compare their timestamps.';
  return describeCausalOrder(picked, clock, sheet.lanes.ids);
};

/**
 * The bar above the space-time diagram while timestamps are shown. It switches between Lamport and vector timestamps,
 * lets the user pick two events by keyboard, and says how those events are ordered.
 */
export const TimestampBar = (props: TimestampBarProps) => {
  const {
    state: { events, cursor, moveCursor, pick },
    clock,
    sheet,
    onReveal,
  } = props;
  const move = (step: 1 | -1): void => {
    const next =
      cursor === undefined
        ? eventsWithin(events, sheet).at(step > 0 ? 0 : -1)
        : events[events.indexOf(cursor) + step];
    if (next === undefined) {
      pageSession.announce(step > 0 ? 'No later event.' : 'No earlier event.');
      return;
    }
    moveCursor(next);
    onReveal(next.atMicros);
    pageSession.say(
      `${next.node} at ${formatTime(next.atMicros)}, timestamp ${formatTimestamp(next, clock, sheet.lanes.ids)}.`,
    );
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'ArrowRight' && event.key !== 'ArrowLeft') return;
    event.preventDefault();
    event.stopPropagation();
    move(event.key === 'ArrowRight' ? 1 : -1);
  };
  return (
    <div className={styles['bar']} role="group" aria-label="Logical timestamps">
      {LOGICAL_CLOCK_KINDS.map((kind) => (
        <Button
          key={kind}
          aria-pressed={kind === clock}
          onClick={() => pageLayoutActions.showTimestamps(kind)}
        >
          {kind === 'lamport' ? 'Lamport' : 'Vector'}
        </Button>
      ))}
      <IconButton
        variant="bare"
        label="Move to an earlier event"
        onClick={() => move(-1)}
        onKeyDown={onKeyDown}
      >
        <ChevronLeft size={15} aria-hidden="true" />
      </IconButton>
      <Button
        tip="Pick the circled event; arrow keys move between events"
        onClick={() => (cursor === undefined ? move(1) : pick(cursor))}
        onKeyDown={onKeyDown}
      >
        Pick event
      </Button>
      <IconButton
        variant="bare"
        label="Move to a later event"
        onClick={() => move(1)}
        onKeyDown={onKeyDown}
      >
        <ChevronRight size={15} aria-hidden="true" />
      </IconButton>
      <output>{statusOf(props)}</output>
    </div>
  );
};
