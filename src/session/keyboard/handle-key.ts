import type { CommandContext } from '../commands/command.ts';
import { isRunShown } from '../commands/conditions.ts';
import { findCommand, readCommandContext, runCommand } from '../commands/find-command.ts';
import { pageLayoutActions, usePageLayout } from '../page/layout.ts';
import { storyNavigation } from '../story/story.ts';
import { isCharacterKeyDisabled } from './character-keys.ts';
import { isKeyNeededByFocusedElement } from './focus.ts';
import { keyNameOf } from './key-name.ts';
import { sendKeyToPartitionTool } from './type-partition.ts';

/** Answers a story's open question if the key is an option's letter. Returns whether it did. */
const answerByLetter = (key: string, context: CommandContext): boolean =>
  /^[A-I]$/.test(key) &&
  isRunShown(context) &&
  storyNavigation.answerLettered(key.charCodeAt(0) - 'A'.charCodeAt(0));

/**
 * Handles a key for the whole page. The focused control, the partition tool and an open question each get the key
 * before the commands do.
 */
export const handleKey = (event: KeyboardEvent): void => {
  const context = readCommandContext();
  const key = keyNameOf(event, context);
  if (key === null || event.defaultPrevented) return;
  const command = findCommand(key, context);
  if (event.repeat && !command?.repeats) return;
  if (isKeyNeededByFocusedElement(event.target, key, command, context)) return;
  if (sendKeyToPartitionTool(key)) event.preventDefault();
  else if (isCharacterKeyDisabled(key)) return;
  else if (!command?.isOnRemote && answerByLetter(key, context)) event.preventDefault();
  else if (command !== undefined) {
    event.preventDefault();
    runCommand(command, key, context);
  }
};

/**
 * Handles keys in the capture phase, before the focused control can. Otherwise a slider would consume a remote
 * control's keys, and a dialog the arrow keys.
 */
export const handleKeyInCapturePhase = (event: KeyboardEvent): void => {
  const context = readCommandContext();
  const command = findCommand(keyNameOf(event, context) ?? '', context);
  if (event.key === 'Escape' && usePageLayout.getState().isBlack) {
    event.preventDefault();
    pageLayoutActions.setBlack(false);
  } else if (command?.isOnRemote || context.view?.isDialog) handleKey(event);
  if (event.defaultPrevented) event.stopPropagation();
};
