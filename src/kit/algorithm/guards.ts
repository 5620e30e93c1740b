import type { Listing, PseudocodeBlock } from './listing.ts';

/** A chart's handlers, by state and event. */
export type HandlersByState = Readonly<Record<string, object>>;

/** A state that handles nothing else is left in the step that starts the server. */
const START_EVENTS = ['start', 'behaviourSet'];

/** Turns `viewChange` into `view change`. */
const nameOf = (state: string): string => state.replace(/(?<=[a-z])[A-Z]/g, ' $&').toLowerCase();

const formatStates = (states: readonly string[]): string =>
  states
    .map(nameOf)
    .join(', ')
    .replace(/, (?=[^,]*$)/, ' or ');

/** Returns the guard that the chart puts on a block, or null if there is none or its heading states it. */
const missingGuardOf = (
  { heading, triggers }: PseudocodeBlock,
  chart: HandlersByState,
): string | null => {
  const events = triggers.filter(({ event }) => !START_EVENTS.includes(event));
  const eventsOf = (state: string): readonly string[] => Object.keys(chart[state] ?? {});
  const states = Object.keys(chart).filter(
    (state) =>
      !eventsOf(state).includes('start') ||
      eventsOf(state).some((event) => !START_EVENTS.includes(event)),
  );
  const handling = states.filter((state) =>
    events.some(({ event, role }) => (role ?? state) === state && eventsOf(state).includes(event)),
  );
  const ignoring = states.filter((state) => !handling.includes(state));
  const isStated = (clause: RegExp, expected: readonly string[]): boolean => {
    const words = ` ${clause.exec(heading.text)?.[1]?.replace(/\W+/g, ' ') ?? ''} `;
    return states.every(
      (state) => words.includes(` ${nameOf(state)} `) === expected.includes(state),
    );
  };
  if (handling.length === 0 || ignoring.length === 0) return null;
  if (isStated(/\b(?:as|at|while|status) (.*)/, handling) || isStated(/\bunless (.*)/, ignoring))
    return null;
  return ignoring.length < handling.length
    ? `not in state ${formatStates(ignoring)}`
    : `only in state ${formatStates(handling)}`;
};

/**
 * Adds to each heading's comment the states in which the chart handles its event. Handlers need no test
 * of their own state, so pseudocode that follows them easily omits one that safety depends on.
 */
export const withStateGuards = (listing: Listing, chart: HandlersByState): Listing =>
  listing.map((block) => {
    const guard = block.kind === 'on' ? missingGuardOf(block, chart) : null;
    if (guard === null) return block;
    const { heading } = block;
    const comment = heading.comment === null ? guard : `${guard}; ${heading.comment}`;
    return { ...block, heading: { ...heading, comment } };
  });

/** Leaves out the states that are named after a Byzantine behaviour, because pseudocode describes a correct server. */
export const withoutAttacks = (
  chart: HandlersByState,
  behaviours: readonly string[],
): HandlersByState =>
  Object.fromEntries(
    Object.entries(chart).filter(
      ([state]) => !behaviours.includes(nameOf(state).replaceAll(' ', '-')),
    ),
  );
