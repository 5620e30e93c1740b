import { readClock } from '../../runtime/clock.ts';
import { runOptions } from '../../scenario/run-options.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { seekOnOpen } from './seek.ts';

/** The longest real time for which a run is simulated before it is shown. The rest of its seek happens on screen. */
const LONGEST_MILLIS = 1_000;

/**
 * The length of each slice of simulation. Browsers wait 4 ms between nested timers, which would be a large share of
 * shorter slices.
 */
const SLICE_MILLIS = 32;

const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/**
 * Starts a run and simulates towards a time for up to a second, yielding to the event loop. Rejects with a
 * `ScenarioError` if the scenario is invalid.
 */
export const beginRun = async (
  protocol: Protocol,
  scenario: Scenario,
  atMicros: Micros = 0,
): Promise<Run> => {
  const deadline = readClock() + LONGEST_MILLIS;
  await yieldToEventLoop();
  const run = Run.start(protocol, scenario, runOptions);
  const goal = { atMicros: Math.min(atMicros, scenario.untilMicros), eventCount: null };
  do await yieldToEventLoop();
  while (!seekOnOpen(run, goal, SLICE_MILLIS) && readClock() < deadline);
  await yieldToEventLoop();
  return run;
};
