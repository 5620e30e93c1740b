import { type InterruptibleTask, runToCompletion } from '../../narration/index.ts';
import { interventionText } from '../../narration/text.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { endsRunEarly, ScenarioError } from '../../sim/scenario/errors.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { World } from '../../sim/world/world.ts';

/**
 * The maximum number of events to simulate when looking for script entries that no longer apply. Later problems are
 * reported when playback reaches them.
 */
const MAX_EVENTS = 50_000;
const EVENTS_PER_STEP = 200;

/** Runs a scenario up to its last intervention. The budget is a count, so the result is machine-independent. */
function* playScript(protocol: Protocol, scenario: Scenario): InterruptibleTask<void> {
  const world = new World(protocol, scenario);
  const lastMicros = Math.max(0, ...scenario.script.map(({ atMicros }) => atMicros));
  while (world.eventCount < MAX_EVENTS && world.step(lastMicros))
    if (world.eventCount % EVENTS_PER_STEP === 0) yield;
}

/**
 * Finds script entries that no longer apply, such as dropping a message that is never sent. Each is removed
 * before later ones are checked. Throws a ScenarioError if `asked` or the rest of the scenario is invalid.
 */
export const findStaleInterventions = (
  protocol: Protocol,
  scenario: Scenario,
  asked: ScriptEntry | null = null,
): readonly ScriptEntry[] =>
  runToCompletion(findStaleInterventionsIncrementally(protocol, scenario, asked));

/**
 * Like `findStaleInterventions`, but as a generator that yields regularly, so that the work can be spread over frames.
 */
export function* findStaleInterventionsIncrementally(
  protocol: Protocol,
  scenario: Scenario,
  asked: ScriptEntry | null = null,
): InterruptibleTask<readonly ScriptEntry[]> {
  const found: ScriptEntry[] = [];
  for (;;) {
    const script = scenario.script.filter((entry) => !found.includes(entry));
    try {
      yield* playScript(protocol, { ...scenario, script });
      return found;
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      // An error that merely ends the run early is no entry's fault. The run is shown up to that error.
      if (endsRunEarly(error)) return found;
      const entry = script[error.entry ?? -1];
      if (entry === undefined || entry === asked) throw error;
      found.push(entry);
    }
  }
}

/** Describes the entries that were disabled; empty if none. */
export const describeDisabledEntries = (entries: readonly ScriptEntry[]): string => {
  const actions = entries.map(({ intervention }) => interventionText(intervention));
  return actions.length === 0
    ? ''
    : `Disabled because it no longer applies: ${actions.join(', ')}.`;
};
