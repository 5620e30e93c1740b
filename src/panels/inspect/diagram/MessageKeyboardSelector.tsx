import { Spline } from 'lucide-react';
import { type KeyboardEvent, type RefObject, useCallback } from 'react';
import { sentMessage } from '../../../session/history/message-table.ts';
import {
  indexVisibleEventsFirst,
  MAX_LAG_EVENTS,
  visibleHistoryOf,
} from '../../../session/history/recent-history.ts';
import { pageSession } from '../../../session/store.ts';
import { secondsText } from '../../../session/text/format.ts';
import { messageIdOf } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import styles from './DiagramTools.module.css';
import type { DiagramController } from './diagram-view.ts';

interface MessageKeyboardSelectorProps {
  readonly run: Run;
  readonly view: RefObject<DiagramController | null>;
}

/** Selects the next or previous message with the arrow keys. */
export const MessageKeyboardSelector = ({ run, view }: MessageKeyboardSelectorProps) => {
  const go = useCallback(
    (step: 1 | -1): void => {
      const shown = view.current;
      if (shown === null) return;
      // Catch up on the run's history first. On a slow computer, the frames drawn so far may not have read the messages
      // that are in view.
      indexVisibleEventsFirst(run, MAX_LAG_EVENTS);
      const { messages } = visibleHistoryOf(run);
      const { selection } = pageSession.store.getState();
      const { startMicros, spanMicros } = shown.window;
      const chosen = selection?.kind === 'message' ? messages.rowOfId(selection.id) : -1;
      const first = chosen >= 0 ? chosen + step : messages.firstSentAfter(startMicros);
      const row = nextShown(messages, first, step, (id) => shown.lanes.yOf(id) !== null);
      if (row === null) {
        pageSession.announce(step > 0 ? 'No later message.' : 'No earlier message.');
        return;
      }
      const { message } = row;
      pageSession.select({ kind: 'message', id: messageIdOf(message) });
      const isVisible =
        message.sentAtMicros >= startMicros && message.sentAtMicros <= startMicros + spanMicros;
      if (!isVisible) shown.reveal(message.sentAtMicros);
      const sent = sentMessage(run.records, row);
      const label = sent === null ? '' : run.protocol.describeMessage(sent.message).label;
      pageSession.say(
        `${message.from} to ${message.to} at ${secondsText(message.sentAtMicros)} s: ${label}, ${fateText(row.fate)}.`,
      );
    },
    [run, view],
  );
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'ArrowRight' && event.key !== 'ArrowLeft') return;
    event.preventDefault();
    event.stopPropagation();
    go(event.key === 'ArrowRight' ? 1 : -1);
  };
  return (
    <IconButton
      className={styles['tool'] ?? ''}
      variant="bare"
      label="Next message; arrow keys move between messages"
      onClick={() => go(1)}
      onKeyDown={onKeyDown}
    >
      <Spline size={15} aria-hidden="true" />
    </IconButton>
  );
};

type Table = ReturnType<typeof visibleHistoryOf>['messages'];

const fateText = (fate: 'on-its-way' | 'delivered' | 'lost'): string =>
  fate === 'on-its-way' ? 'in flight' : fate;

const nextShown = (
  messages: Table,
  first: number,
  step: 1 | -1,
  isShown: (id: string) => boolean,
) => {
  for (let place = first; place >= 0 && place < messages.length; place += step) {
    const row = messages.row(place);
    if (row !== null && isShown(row.message.from) && isShown(row.message.to)) return row;
  }
  return null;
};
