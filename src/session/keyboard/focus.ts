import type { CommandContext, PageCommand } from '../commands/command.ts';
import { isAlwaysEnabled } from '../commands/conditions.ts';

const BUTTONS = 'button, a, summary, [role="button"], [role="switch"], [role="tab"]';

/**
 * Returns true if an open dialog consumes a key, so that its command must not run. Only a dialog that is a view, such
 * as a comparison, passes any keys on.
 */
const isKeptByDialog = (
  target: Element,
  key: string,
  command: PageCommand | undefined,
  { view }: CommandContext,
): boolean =>
  !view?.isDialog ||
  key === 'Escape' ||
  // Block the commands that work on every page, since most of them open another dialog.
  command?.isEnabled === isAlwaysEnabled ||
  (!command?.isOnRemote && target.closest('input, [role="tab"]') !== null);

/** Whether the focused element needs a key itself, so that the key's command must not run. */
export const isKeyNeededByFocusedElement = (
  target: EventTarget | null,
  key: string,
  command: PageCommand | undefined,
  context: CommandContext,
): boolean => {
  if (!(target instanceof Element)) return false;
  if (target.closest('[role="menu"], [role="listbox"]') !== null) return true;
  const isOnRemote = command?.isOnRemote === true;
  const isRemoteStep = isOnRemote && key.startsWith('Page');
  // A remote control's keys for blanking the screen and for full screen work even in a dialog.
  const isInDialog = target.closest('[role="dialog"]') !== null && (isRemoteStep || !isOnRemote);
  if (isInDialog && isKeptByDialog(target, key, command, context)) return true;
  const field = target.closest('input, textarea, select, [contenteditable="true"]');
  if (field !== null) {
    // Let a remote control step even in a text field, because the code editor or a lecture's exercise may have taken
    // the focus from the presenter.
    if (isRemoteStep && (context.isInLecture || field.matches('[contenteditable]'))) return false;
    const isRange = field instanceof HTMLInputElement && field.type === 'range';
    return !isRange || key === 'Home' || key === 'End';
  }
  // A clicked button keeps the focus, but Space should still toggle playback.
  return (
    key === 'Space' &&
    target.ownerDocument.documentElement.dataset['focusBy'] !== 'pointer' &&
    target.closest(BUTTONS) !== null
  );
};
