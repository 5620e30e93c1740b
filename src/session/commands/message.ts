import type { MessageId } from '../../sim/data/identifiers.ts';
import { milliseconds } from '../../sim/data/time.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { formatShortcut } from '../../text/shortcut.ts';
import { pageSession } from '../store.ts';
import type { PageCommandsByName } from './command.ts';
import { selectionCommands } from './selection.ts';

const DELAY_MILLIS = 50;

/**
 * Creates a command's effect on the selected message. If no message is selected, the effect announces "Select a message
 * first to `verb` it".
 */
const onSelectedMessage =
  (verb: string, choose: (message: MessageId) => Intervention) => (): void => {
    const { selection } = pageSession.store.getState();
    const key = formatShortcut(selectionCommands.selectNextMessage);
    if (selection?.kind === 'message') pageSession.intervene(choose(selection.id));
    else pageSession.announce(`Select a message first (${key}) to ${verb} it.`);
  };

/** The faults that need a selected message. */
export const messageCommands = {
  drop: {
    label: 'Drop the selected message',
    keys: ['X'],
    run: onSelectedMessage('drop', (message) => ({ kind: 'drop', message })),
  },
  duplicate: {
    label: 'Duplicate the selected message',
    keys: ['D'],
    run: onSelectedMessage('duplicate', (message) => ({ kind: 'duplicate', message })),
  },
  delay: {
    label: `Delay the selected message by ${DELAY_MILLIS} ms`,
    keys: ['E'],
    run: onSelectedMessage('delay', (message) => ({
      kind: 'delay',
      message,
      byMicros: milliseconds(DELAY_MILLIS),
    })),
  },
  deliver: {
    label: 'Deliver the selected message now',
    keys: ['N'],
    run: onSelectedMessage('deliver', (message) => ({ kind: 'deliverNow', message })),
  },
} satisfies PageCommandsByName;
