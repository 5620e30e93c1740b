/*
 * Draws a token (a small disc with a server's name) for each server, at the end of the first line of the state that it
 * is in.
 */
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import { countBy } from 'es-toolkit/array';
import { isEqual } from 'es-toolkit/predicate';
import { formatList } from '../../../kit/presentation/words.ts';
import { createSpan } from './create-span.ts';
import { type EditorServerToken, runShownInEditorOf, runStateField } from './state.ts';
import styles from './Token.module.css';

/**
 * The most token slots on a line. In a larger cluster the servers share these, and the last slot counts those that do
 * not fit.
 */
const MAX_SEATS = 9;

/**
 * The token slots on one state's line. Every state has the same number of slots, so no line rewraps when a server
 * changes state.
 */
export interface TokenSlotsOnLine {
  readonly state: string;
  /** The token in each slot, or null if the slot is empty. */
  readonly seats: readonly (EditorServerToken | null)[];
  /** The servers that are in the state, but for which no slot is left. */
  readonly unseated: readonly string[];
  /** True if a server has a long name such as `n10`. Every slot is then wider. */
  readonly hasLongNames: boolean;
}

/**
 * Assigns a slot to each server that is in a state. In a cluster of up to nine, each server has the same slot in every
 * state.
 */
export const assignTokenSlots = (
  state: string,
  tokens: readonly EditorServerToken[],
): TokenSlotsOnLine => {
  const isInside = (token: EditorServerToken): boolean => token.states.includes(state);
  const hasLongNames = tokens.some(({ server }) => server.length > 2);
  if (tokens.length <= MAX_SEATS) {
    const seats = tokens.map((each) => (isInside(each) ? each : null));
    return { state, hasLongNames, seats, unseated: [] };
  }
  const inside = tokens.filter(isInside);
  const seatCount = inside.length > MAX_SEATS ? MAX_SEATS - 1 : MAX_SEATS;
  const chosen = inside.toSorted((a, b) => +b.isActing - +a.isActing).slice(0, seatCount);
  const seated = inside.filter((each) => chosen.includes(each));
  return {
    state,
    hasLongNames,
    seats: Array.from({ length: seatCount }, (_, index) => seated[index] ?? null),
    unseated: inside.filter((each) => !chosen.includes(each)).map(({ server }) => server),
  };
};

/** Returns the text of a state's tokens for a screen reader, such as `n1 and n3 are in candidate`, or '' if it has none. */
export const describeTokensInState = ({ seats, state, unseated }: TokenSlotsOnLine): string => {
  const servers = [...seats.flatMap((each) => each?.server ?? []), ...unseated];
  if (servers.length === 0) return '';
  return `${formatList(servers)} ${servers.length === 1 ? 'is' : 'are'} in ${state}`;
};

const drawToken = (
  view: EditorView,
  { colour, isActing, leads, server }: EditorServerToken,
): HTMLElement => {
  const token = createSpan(styles['token'], server);
  token.style.setProperty('--colour', colour);
  token.toggleAttribute('data-leads', leads);
  token.toggleAttribute('data-acting', isActing);
  token.dataset['token'] = server;
  token.dataset['tip'] = `Follow ${server}`;
  token.onclick = () => runShownInEditorOf(view.state)?.program.onServer(server);
  // A press would otherwise focus the editor, which opens a phone's keyboard and stops the scrolling.
  token.onmousedown = (event) => event.preventDefault();
  return token;
};

/**
 * Draws a state's row of token slots. `hasLabel` puts the state's name before them, for a line that does not show which
 * state they belong to.
 */
export const drawTokenSlots = (
  view: EditorView,
  seating: TokenSlotsOnLine,
  hasLabel: boolean,
): HTMLElement => {
  const { hasLongNames, seats, state, unseated } = seating;
  const row = createSpan(styles['seats']);
  const description = describeTokensInState(seating);
  row.toggleAttribute('data-long-names', hasLongNames);
  row.role = 'img';
  if (description === '') row.setAttribute('aria-hidden', 'true');
  else row.setAttribute('aria-label', description);
  if (hasLabel) row.append(createSpan(styles['label'], state));
  row.append(...seats.map((each) => (each ? drawToken(view, each) : createSpan(styles['seat']))));
  if (unseated.length > 0) {
    const count = createSpan(styles['seat'], `+${unseated.length}`);
    count.dataset['tip'] = formatList(unseated);
    row.append(count);
  }
  return row;
};

class SeatsWidget extends WidgetType {
  readonly #seating: TokenSlotsOnLine;
  readonly #hasLabel: boolean;

  constructor(seating: TokenSlotsOnLine, hasLabel: boolean) {
    super();
    this.#seating = seating;
    this.#hasLabel = hasLabel;
  }

  override eq(other: SeatsWidget): boolean {
    return this.#hasLabel === other.#hasLabel && isEqual(this.#seating, other.#seating);
  }

  toDOM(view: EditorView): HTMLElement {
    return drawTokenSlots(view, this.#seating, this.#hasLabel);
  }
}

/** The extension that draws the tokens. Only innermost states get them, so that a server appears once in each region. */
export const stateTokensExtension = EditorView.decorations.compute([runStateField], (state) => {
  const run = runShownInEditorOf(state);
  if (run === null) return Decoration.none;
  const { states } = run.program;
  const lineEndOf = ({ from }: { readonly from: number }): number => state.doc.lineAt(from).to;
  const statesOnLine = countBy(states, lineEndOf);
  return Decoration.set(
    states
      .filter(({ isInnermost }) => isInnermost)
      .map((each) => {
        const hasLabel = !each.isExact || statesOnLine[lineEndOf(each)] !== 1;
        const widget = new SeatsWidget(assignTokenSlots(each.name, run.tokens), hasLabel);
        return Decoration.widget({ widget, side: 1 }).range(lineEndOf(each));
      }),
    true,
  );
});
