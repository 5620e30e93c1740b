import type { Shortcut } from '../../text/shortcut.ts';
import type { KeyHandlingView, ViewCommandHandlers } from '../page/controls.ts';
import type { Session } from '../store.ts';

/** What the page is showing, which decides the commands that are enabled. */
export interface CommandContext {
  /** Whether the page's own session has a run. */
  readonly hasRun: boolean;
  /**
   * The view that receives the keys in place of the page's run, such as a comparison or a challenge. Null if there is
   * none.
   */
  readonly view: KeyHandlingView | null;
  readonly isPresenting: boolean;
  readonly isInLecture: boolean;
  readonly isEmbedded: boolean;
  /** Whether the page is on a slide of a reveal.js deck. */
  readonly isInDeck: boolean;
}

/** A row of the list of shortcuts. */
export interface LabelledShortcut extends Shortcut {
  /** Says what the key does, and makes sense without its neighbours: "Drop the selected message". */
  readonly label: string;
}

/** Something that the user can do with a key, and often with a button or a menu too. */
export interface PageCommand extends LabelledShortcut {
  /** The label in a menu or on an icon, if `label` is too long there: "Drop". */
  readonly shortLabel?: string;
  /** Whether the key works. The default is `isRunShown`. A disabled key is left to the browser. */
  readonly isEnabled?: (context: CommandContext) => boolean;
  /** Whether a menu lists the command. By default it does. */
  readonly isOffered?: (cluster: Session) => boolean;
  /**
   * Performs the command. `cluster` is the session on screen, which differs from the page's only in a comparison or a
   * challenge. `key` is the member of `keys` that was pressed.
   */
  readonly run: (cluster: Session, key: string) => void;
  /**
   * While a view such as a comparison receives the keys, returns that view's handler, which replaces `run`. If it
   * returns undefined, the key is disabled.
   */
  readonly inView?: (handlers: ViewCommandHandlers, key: string) => (() => void) | undefined;
  /** Whether holding the key down repeats the command. */
  readonly repeats?: true;
  /** Whether a presenter's remote sends the key. It then works even if a slider or a button has the focus. */
  readonly isOnRemote?: true;
}

/** The commands of one file, by name, in the order of the list of shortcuts. */
export type PageCommandsByName = Readonly<Record<string, PageCommand>>;
