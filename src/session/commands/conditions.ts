/* The usual values of a command's `isEnabled`. */
import type { CommandContext } from './command.ts';

/** Enables a command on every page, even one without a cluster. */
export const isAlwaysEnabled = (): boolean => true;

/** Whether the page shows its own run, and no other view has taken the keys. */
export const isRunShown = ({ hasRun, view }: CommandContext): boolean => hasRun && view === null;

/** Whether there is a cluster to act on: the page's, a comparison's or a challenge's. */
export const isClusterShown = ({ hasRun, view }: CommandContext): boolean =>
  view === null ? hasRun : view.cluster !== undefined;

/** Whether the page shows its own run or a view such as a comparison. */
export const isRunOrViewShown = ({ hasRun, view }: CommandContext): boolean =>
  hasRun || view !== null;

/** Whether there is anything to step through: a run, a view, a lecture or a deck. */
export const hasSteps = (context: CommandContext): boolean =>
  isRunOrViewShown(context) || context.isInLecture || context.isInDeck;

/** Whether a presenter's remote may be in use. Its Blank button sends `.` or `B`. */
export const hasRemote = ({ isInDeck, isPresenting }: CommandContext): boolean =>
  isPresenting || isInDeck;

/** Like `isRunShown`, for a command whose key has another meaning on a remote. */
export const isRunShownWithoutRemote = (context: CommandContext): boolean =>
  isRunShown(context) && !hasRemote(context);
