import { createGlobalStore } from '../../runtime/stores.ts';
import { pageLayout, usePageLayout } from './layout.ts';

/** The two main buttons of a presenter's remote. */
export type Direction = 'next' | 'back';

/** A shortcut that also has a meaning for several runs at once. */
export type Command =
  | Direction
  | 'toggle'
  | 'start'
  | 'end'
  | 'write'
  | 'read'
  | 'crash'
  | 'restart'
  | 'heal'
  | 'undo'
  | 'redo';

/** The commands that a view offers at the moment. */
export type Commands = { readonly [command in Command]?: (() => void) | undefined } & {
  /** Takes a number key, as the index of an option. */
  readonly option?: (index: number) => void;
};

/** The reveal.js deck that has this page on a slide. */
export interface Deck {
  /** Goes to the neighbouring slide. */
  readonly leave: (direction: Direction) => void;
  readonly blank: () => void;
}

interface Controls {
  /** A view that takes the keys from the page's run, such as a pair or a comparison. */
  readonly view: { readonly commands: Commands; readonly isDialog: boolean } | null;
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
