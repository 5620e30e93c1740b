/** The limits on sandboxed code. All but `stepMillis` give the same result on every machine. */
export const LIMITS = {
  sourceCharacters: 50_000,
  /** Loop iterations and function calls in one step. */
  stepTicks: 1_000_000,
  /** The loop iterations of the Python interpreter itself, in one step and while a file loads. */
  pythonStepFuel: 30_000_000,
  pythonLoadFuel: 300_000_000,
  /** Catches work that ticks do not count, such as a loop of large allocations. */
  stepMillis: 5_000,
  memoryMebibytes: 64,
  stackBytes: 96 * 1_024,
  /** The JSON of one server's state, or of one function's result. */
  stateCharacters: 128_000,
  /** Messages, timers and replies in one step, and the size of their JSON. */
  stepEffects: 500,
  effectCharacters: 256_000,
  consoleLines: 50,
  consoleLineCharacters: 2_000,
  eventsPerServerSecond: 1_000,
} as const;
