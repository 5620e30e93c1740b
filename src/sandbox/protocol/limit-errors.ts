/* The sentence for each limit of the sandbox. Each names the cause, the limit and what to do. */
import { formatInteger } from '../../kit/presentation/words.ts';
import { LIMITS } from '../limits.ts';
import { MACHINE_LIMITS } from './limits.ts';
import { OUT_OF_FUEL, STACK_OVERFLOW } from './wire.ts';

/** The last advice of every refusal that applies only to the page. */
export const OR_USE_THE_COMMAND = 'or use the command: quorate serve --protocol FILE.';

const FUEL = `${MACHINE_LIMITS.stepFuel / 1_000_000} million instructions`;

/** Rewords the error for a limit of the interpreter, and returns any other message as it is. */
export const explainLimit = (message: string, isLoading: boolean): string => {
  if (message === STACK_OVERFLOW)
    return `The recursion is too deep for the page, which has room for about ${MACHINE_LIMITS.nestedCalls} nested calls. If it does end, use a loop, ${OR_USE_THE_COMMAND}`;
  if (message !== OUT_OF_FUEL) return message;
  return isLoading
    ? `Loading the code takes more than the page’s limit of ${FUEL}. Look for work on very large data outside functions, or for a machine of more than ${MACHINE_LIMITS.states} states.`
    : `This step does not end within the page’s limit of ${FUEL}. Look for a cycle of transitions, a regular expression that backtracks, or work on a very large array.`;
};

/** The sentence for a step that has used up the author's loop iterations and calls. */
export const TOO_MANY_TICKS = `This step does not end within the page’s limit of ${formatInteger(MACHINE_LIMITS.stepTicks)} loop iterations and calls. Look for an endless loop or recursion, ${OR_USE_THE_COMMAND}`;

/** The sentence for a server's state that is too large. */
export const STATE_TOO_LARGE = `The state of this server is too large for the page, whose limit is ${formatInteger(LIMITS.stateCharacters)} characters as JSON. Keep less in it, ${OR_USE_THE_COMMAND}`;

/** Returns the sentence for a reply that is too large. `subject` names it, such as `The step`. */
export const describeLargeReply = (subject: string): string =>
  `${subject} is too large for the page, whose limit is ${formatInteger(LIMITS.effectCharacters)} characters as JSON. Make it smaller, ${OR_USE_THE_COMMAND}`;

/** Returns the sentence for a server with too many states. */
export const describeManyStates = (count: number): string =>
  `The server has ${formatInteger(count)} states, and the page’s limit is ${MACHINE_LIMITS.states}. Keep numbers in a field instead of in states, ${OR_USE_THE_COMMAND}`;

/** Returns the sentence for a server with too many transitions. */
export const describeManyTransitions = (count: number): string =>
  `The server has ${formatInteger(count)} transitions, counted for each state, event and target, and the page’s limit is ${formatInteger(MACHINE_LIMITS.transitions)}. Handle fewer events in each state, ${OR_USE_THE_COMMAND}`;
