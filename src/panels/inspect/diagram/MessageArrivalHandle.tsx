import { type KeyboardEvent, type PointerEvent, useRef, useState } from 'react';
import { rescheduleMessageArrival } from '../../../session/branches/script-edits.ts';
import type { RunHistory } from '../../../session/history/run-history.ts';
import { pageSession } from '../../../session/store.ts';
import { formatTime } from '../../../session/text/format.ts';
import type { MessageId } from '../../../sim/data/identifiers.ts';
import { isOnCutLink, messageIdOf } from '../../../sim/run/record.ts';
import styles from './MessageArrivalHandle.module.css';
import type { PaintedCanvasRange } from './painter.ts';
import { microsToX } from './time-scale.ts';

interface MessageArrivalHandleProps {
  readonly id: MessageId;
  readonly history: RunHistory;
  readonly sheet: PaintedCanvasRange;
  /** The end time of the run. */
  readonly untilMicros: number;
}

/** How far one press of an arrow key moves the arrival. With Shift it moves ten times as far. */
const KEY_MICROS = 1_000;

/** A handle that reschedules the selected message's delivery, by dragging or with the arrow keys and Enter. */
export const MessageArrivalHandle = ({
  id,
  history,
  sheet,
  untilMicros,
}: MessageArrivalHandleProps) => {
  const [draftMicros, setDraftMicros] = useState<number | null>(null);
  const from = useRef<{ readonly x: number; readonly micros: number } | null>(null);
  // Also keep the draft in a ref, because a quick drag can end before its last move has been rendered.
  const latestDraftMicros = useRef<number | null>(null);
  const { window, width, lanes } = sheet;
  const row = history.messages.row(history.messages.rowOfId(id));
  const fromY = row && lanes.yOf(row.message.from);
  const toY = row && lanes.yOf(row.message.to);
  if (row === null || fromY === null || toY === null) return null;
  const { message, arrivesMicros } = row;
  // A message that was sent on a cut link gets no handle, because an earlier arrival would carry it across the cut.
  const sent =
    message.diesAtMicros === null
      ? []
      : pageSession.store.getState().run?.records.at(row.sentEvent)?.sent;
  if (sent?.some((each) => messageIdOf(each) === id && isOnCutLink(each))) return null;
  const latest = message.diesAtMicros === null ? untilMicros : message.diesAtMicros - 1;
  const within = (micros: number): number =>
    Math.round(Math.max(message.sentAtMicros, Math.min(micros, latest)));
  const shown = draftMicros ?? Math.min(arrivesMicros, row.endMicros);
  const toX = (micros: number) => microsToX(window, width, micros);

  const propose = (micros: number | null): void => {
    latestDraftMicros.current = micros;
    setDraftMicros(micros);
  };
  const carryOut = (micros: number): void => {
    propose(null);
    pageSession.edit(rescheduleMessageArrival(pageSession.scriptNow(), { ...message, id }, micros));
    pageSession.select({ kind: 'message', id });
  };
  const onPointerDown = (event: PointerEvent<HTMLElement>): void => {
    if (event.button !== 0) return;
    event.stopPropagation();
    event.currentTarget.setPointerCapture(event.pointerId);
    from.current = { x: event.clientX, micros: shown };
  };
  const onPointerMove = (event: PointerEvent<HTMLElement>): void => {
    if (from.current === null) return;
    event.stopPropagation();
    const moved = ((event.clientX - from.current.x) * window.spanMicros) / width;
    propose(within(from.current.micros + moved));
  };
  const onPointerUp = (event: PointerEvent<HTMLElement>): void => {
    if (from.current === null) return;
    event.stopPropagation();
    from.current = null;
    if (event.type === 'pointerup' && latestDraftMicros.current !== null)
      carryOut(latestDraftMicros.current);
    else propose(null);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = KEY_MICROS * (event.shiftKey ? 10 : 1);
    if (event.key === 'ArrowRight') propose(within(shown + step));
    else if (event.key === 'ArrowLeft') propose(within(shown - step));
    else if (event.key === 'Enter' && draftMicros !== null) carryOut(draftMicros);
    else if (event.key === 'Escape' && draftMicros !== null) propose(null);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  return (
    <>
      {draftMicros !== null && (
        <svg className={styles['preview']} width={width} height={lanes.height} aria-hidden="true">
          <line x1={toX(message.sentAtMicros)} y1={fromY} x2={toX(draftMicros)} y2={toY} />
        </svg>
      )}
      <div
        className={styles['handle']}
        style={{ left: toX(shown), top: `calc(var(--flag-height) + ${toY}px)` }}
        role="slider"
        tabIndex={0}
        aria-label={`Arrival of ${id}: arrow keys move it, Enter replays the run`}
        aria-valuemin={message.sentAtMicros}
        aria-valuemax={latest}
        aria-valuenow={shown}
        aria-valuetext={formatTime(shown)}
        data-drag
        data-tip={`Arrival of ${id}: ${formatTime(shown)}. Drag to change it`}
        onPointerDown={onPointerDown}
        onPointerMove={onPointerMove}
        onPointerUp={onPointerUp}
        onPointerCancel={onPointerUp}
        onKeyDown={onKeyDown}
        onBlur={() => propose(null)}
      />
    </>
  );
};
