/** The limits on a protocol in the page's sandbox, besides those that it shares with labs. None depends on the computer. */
export const MACHINE_LIMITS = {
  servers: 51,
  states: 100,
  /** The arrows between states, counted for each type of event. */
  transitions: 50_000,
  /** The author's loop iterations and function calls in one step. */
  stepTicks: 100_000,
  /** The interpreter's instructions in one step, which include XState's and those inside built-in functions. */
  stepFuel: 100_000_000,
  /** Roughly how many calls of a small function fit on the interpreter's stack, above those of the kit and XState. */
  nestedCalls: 400,
  /** The questions that one call of a presentation function may ask about the cluster. */
  questions: 200,
  /** The mistakes in a definition that are reported. */
  mistakes: 10,
  /** The characters of a title, an ID or another name, and of a description. */
  nameCharacters: 100,
  textCharacters: 1_000,
} as const;
