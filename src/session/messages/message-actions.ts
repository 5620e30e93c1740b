import type { MessageId } from '../../sim/data/identifiers.ts';
import { milliseconds } from '../../sim/data/time.ts';
import { crossesCut, type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Shortcut } from '../../text/shortcut.ts';
import type { StageMenuAction } from '../actions/stage-menus.ts';
import { messageCommands } from '../commands/message.ts';
import type { Session } from '../store.ts';

interface Action {
  readonly label: string;
  readonly shortcut?: Shortcut;
  readonly intervention: (message: MessageId) => Intervention;
}

const ACTIONS: readonly Action[] = [
  {
    label: 'Deliver now',
    shortcut: messageCommands.deliver,
    intervention: (message) => ({ kind: 'deliverNow', message }),
  },
  {
    label: 'Drop',
    shortcut: messageCommands.drop,
    intervention: (message) => ({ kind: 'drop', message }),
  },
  {
    label: 'Duplicate',
    shortcut: messageCommands.duplicate,
    intervention: (message) => ({ kind: 'duplicate', message }),
  },
  ...[10, 100].map(
    (millis): Action => ({
      label: `Delay ${millis} ms`,
      intervention: (message) => ({ kind: 'delay', message, byMicros: milliseconds(millis) }),
    }),
  ),
];

/**
 * Clears the selection once virtual time moves on. Until then, a delayed message's panel stays open to show its new
 * arrival time.
 */
const closeWhenTimeMoves = (session: Session): void => {
  const { run, selection } = session.store.getState();
  const atMicros = run?.nowMicros;
  const unsubscribe = session.store.subscribe((state) => {
    if (state.selection === selection && state.run?.nowMicros === atMicros) return;
    unsubscribe();
    if (state.selection === selection) session.select(null);
  });
};

/** Lists what the user can do to a message in flight. */
export const messageActions = (
  { limits, playback }: Session,
  message: MessageInFlight,
): readonly StageMenuAction[] =>
  ACTIONS.flatMap(({ intervention, ...names }) => {
    const action = intervention(messageIdOf(message));
    if (crossesCut(playback.theRun().world, action, message) || limits?.allows(action) === false)
      return [];
    const perform = (session: Session): void => {
      if (!session.intervene(action)) return;
      // Clear the selection, because a selected message dims the other servers even after it has gone.
      if (action.kind !== 'delay') session.select(null);
      else closeWhenTimeMoves(session);
    };
    return { ...names, perform };
  });
