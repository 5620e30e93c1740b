import { createGlobalStore } from '../../runtime/stores.ts';
import type { Session } from '../store.ts';
import { pageLayoutActions, usePageLayout } from './layout.ts';

/** The two main buttons of a presenter's remote. */
export type RemoteDirection = 'next' | 'back';

type Handler = (() => void) | undefined;

/**
 * A view's own handlers for the commands that have an `inView` field. If a handler is missing, that command's key is
 * disabled.
 */
export interface ViewCommandHandlers {
  readonly next?: Handler;
  readonly back?: Handler;
  /** Plays or pauses. */
  readonly toggle?: Handler;
  readonly start?: Handler;
  readonly end?: Handler;
  readonly undo?: Handler;
  readonly redo?: Handler;
  /** Handles a number key, which is passed as the index of an option. */
  readonly option?: (index: number) => void;
}

/**
 * A part of the page, such as a comparison or a challenge, that receives the keyboard commands in place of the page's
 * run.
 */
export interface KeyHandlingView {
  readonly handlers: ViewCommandHandlers;
  /** The session that commands such as Crash act on. Without one, they are disabled. */
  readonly cluster?: Session | undefined;
  readonly isDialog?: boolean;
}

/** The reveal.js deck that has this page on a slide. */
export interface RevealJsDeck {
  /** Goes to the neighbouring slide. */
  readonly leave: (direction: RemoteDirection) => void;
  readonly blank: () => void;
}

interface Controls {
  readonly view: KeyHandlingView | null;
  readonly deck: RevealJsDeck | null;
  /** The What if table on screen. Its number of cells is infinite until its rows are known. */
  readonly table: {
    readonly title: string;
    readonly cellCount: number;
    /** The cells that a remote control reveals together with the previous cell, because they have the same reason. */
    readonly repeats: readonly number[];
  } | null;
  /**
   * A key for the direction and the run's position at the remote control's last press. It detects a repeated press that
   * has not moved the run.
   */
  readonly lastPress: string;
}

/** The store of what can receive keyboard and remote control commands, other than the page's run. */
export const keyReceivers = createGlobalStore<Controls>(() => ({
  view: null,
  deck: null,
  table: null,
  lastPress: '',
}));

/** Blanks or restores the screen. If the page is on a slide of a reveal.js deck, the deck does this. */
export const toggleBlankScreen = (): void => {
  const { deck } = keyReceivers.getState();
  if (deck === null) pageLayoutActions.setBlack(!usePageLayout.getState().isBlack);
  else deck.blank();
};
