import { nextDefaultRead, nextDefaultWrite } from '../../narration/cluster.ts';
import { openOperationForm } from '../actions/commands.ts';
import { sendDefaultRead, sendDefaultWrite } from '../actions/instant-requests.ts';
import type { CommandContext, PageCommandsByName } from './command.ts';
import { isClusterShown } from './conditions.ts';

/**
 * Returns true if the user can send any request. In a challenge, which has `limits`, they pick requests from a list
 * instead.
 */
const takesAnyRequest = (context: CommandContext): boolean =>
  isClusterShown(context) && !context.view?.cluster?.limits;

/** Sending a client's request. */
export const requestCommands = {
  write: {
    label: 'Write the next value to the selected node or the leader',
    keys: ['W'],
    isEnabled: takesAnyRequest,
    run: (cluster) => sendDefaultWrite(undefined, cluster),
  },
  customWrite: {
    label: 'Write with a chosen client, key and value',
    shortLabel: 'Custom operation…',
    keys: ['Shift+W'],
    isOffered: (cluster) => nextDefaultWrite(cluster.playback.theRun()) !== null,
    run: (cluster) => openOperationForm('write', cluster),
  },
  read: {
    label: 'Read from the selected node or the leader',
    keys: ['R'],
    isEnabled: takesAnyRequest,
    run: (cluster) => sendDefaultRead(undefined, cluster),
  },
  customRead: {
    label: 'Read with a chosen client and key',
    shortLabel: 'Custom read…',
    keys: ['Shift+R'],
    isOffered: (cluster) => nextDefaultRead(cluster.playback.theRun()) !== null,
    run: (cluster) => openOperationForm('read', cluster),
  },
} satisfies PageCommandsByName;
