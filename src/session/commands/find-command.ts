import { keyReceivers } from '../page/controls.ts';
import { usePageLayout } from '../page/layout.ts';
import { exitToAdjacentLectureItem } from '../page/stepping.ts';
import { pageSession } from '../store.ts';
import { ALL_COMMANDS } from './all-commands.ts';
import type { CommandContext, PageCommand } from './command.ts';
import { isRunShown } from './conditions.ts';

/** Returns what the page is showing now. */
export const readCommandContext = (): CommandContext => {
  const { deck, view } = keyReceivers.getState();
  const { isEmbedded, isPresenting } = usePageLayout.getState();
  return {
    hasRun: pageSession.store.getState().run !== null,
    view,
    isPresenting,
    isInLecture: exitToAdjacentLectureItem() !== undefined,
    isEmbedded,
    isInDeck: deck !== null,
  };
};

/** Whether a key of a command works in a context. */
export const isEnabled = (command: PageCommand, key: string, context: CommandContext): boolean =>
  context.view && command.inView
    ? command.inView(context.view.handlers, key) !== undefined
    : (command.isEnabled ?? isRunShown)(context);

/** Returns the enabled command that has a key, such as `Shift+K`. There is at most one. */
export const findCommand = (key: string, context: CommandContext): PageCommand | undefined =>
  ALL_COMMANDS.find((command) => command.keys.includes(key) && isEnabled(command, key, context));

/** Runs an enabled command, or the view's handler for it. */
export const runCommand = (command: PageCommand, key: string, { view }: CommandContext): void => {
  if (view && command.inView) command.inView(view.handlers, key)?.();
  else command.run(view?.cluster ?? pageSession, key);
};
