import { createGlobalStore } from '../../runtime/stores.ts';
import type { Session } from '../store.ts';
import { pageLayout, usePageLayout } from './layout.ts';

/** The two main buttons of a presenter's remote. */
export type Direction = 'next' | 'back';

type Handler = (() => void) | undefined;

/** A view's own effects for the commands that have an `inView`. A missing one disables its key. */
export interface ViewHandlers {
  readonly next?: Handler;
  readonly back?: Handler;
  /** Plays or pauses. */
  readonly toggle?: Handler;
  readonly start?: Handler;
  readonly end?: Handler;
  readonly undo?: Handler;
  readonly redo?: Handler;
  /** Takes a number key, as the index of an option. */
  readonly option?: (index: number) => void;
}

/** A part of the page that takes the keys from the page's run, such as a comparison or a challenge. */
export interface View {
  readonly handlers: ViewHandlers;
  /** The session that commands such as Crash act on. Without one, they are disabled. */
  readonly cluster?: Session | undefined;
  readonly isDialog?: boolean;
}

/** The reveal.js deck that has this page on a slide. */
export interface Deck {
  /** Goes to the neighbouring slide. */
  readonly leave: (direction: Direction) => void;
  readonly blank: () => void;
}

interface Controls {
  readonly view: View | null;
  readonly deck: Deck | null;
  /** The What if table on screen. Its number of cells is infinite until its rows are known. */
  readonly table: {
    readonly title: string;
    readonly cellCount: number;
    /** The cells that a remote reveals together with the one before. */
    readonly repeats: readonly number[];
  } | null;
  /** Where the last press of a remote found the run. */
  readonly lastPress: string;
}

/** The receivers of keys other than the page's run. */
export const controls = createGlobalStore<Controls>(() => ({
  view: null,
  deck: null,
  table: null,
  lastPress: '',
}));

/** Blanks or restores the screen, which on a slide belongs to the deck. */
export const toggleBlank = (): void => {
  const { deck } = controls.getState();
  if (deck === null) pageLayout.setBlack(!usePageLayout.getState().isBlack);
  else deck.blank();
};
