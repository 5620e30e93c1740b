import { loadListing } from '../../kit/algorithm/parse.ts';
import { ignoredKeyWarnings } from '../../kit/diagnosis/ignored-keys.ts';
import {
  listingWarnings,
  misspeltNoteWarnings,
  notesEmittedIn,
} from '../../kit/diagnosis/listing.ts';
import { unknownMemberWarnings } from '../../kit/diagnosis/members.ts';
import { nestedStateWarnings } from '../../kit/diagnosis/nested-states.ts';
import { unhandledEventWarnings } from '../../kit/diagnosis/unhandled-events.ts';
import { differenceWarnings } from '../../kit/statechart/differences.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Keeps the trial of a long scenario short enough to precede every command. */
const TRIAL_EVENTS = 2_000;

/** Plays the beginning of a scenario and returns the servers' steps. */
const trialSteps = (protocol: Protocol, scenario: Scenario): readonly EventRecord[] => {
  const steps: EventRecord[] = [];
  const onNewRecord = (record: EventRecord): void => {
    if (record.node !== null && isServerId(record.node)) steps.push(record);
  };
  try {
    Run.start(protocol, scenario, { monitors: false, onNewRecord }).advanceSome(
      scenario.untilMicros,
      TRIAL_EVENTS,
    );
  } catch (error) {
    // The run that the user asked for reports it.
    if (!(error instanceof ScenarioError)) throw error;
  }
  return steps;
};

const phaseWarnings = async (
  { phases }: Protocol,
  emitted: readonly string[],
): Promise<readonly string[]> => {
  const { charts = [], stops = {} } =
    (typeof phases === 'function' ? await phases() : phases) ?? {};
  const named = Object.entries(stops).flatMap(([id, { notes = [id] }]) => notes);
  return [
    ...misspeltNoteWarnings('A phase', named, emitted),
    ...misspeltNoteWarnings(
      'A chart',
      charts.flatMap(({ machine }) => machine.events),
      emitted,
    ),
  ];
};

/** Returns probable mistakes in a user's protocol, from a trial of one scenario or else of its stories. It never throws. */
export const authorWarnings = async (
  protocol: Protocol,
  scenario?: Scenario,
): Promise<readonly string[]> => {
  const warnings = [...unknownMemberWarnings(protocol), ...ignoredKeyWarnings(protocol)];
  try {
    const scenarios = scenario ? [scenario] : protocol.scenarios.map((story) => story.scenario);
    const steps = scenarios.flatMap((each) => trialSteps(protocol, each));
    const emitted = notesEmittedIn(steps);
    warnings.push(...unhandledEventWarnings(steps, protocol.machine));
    warnings.push(...differenceWarnings(steps));
    warnings.push(...nestedStateWarnings(protocol, steps));
    warnings.push(...(await phaseWarnings(protocol, emitted)));
    warnings.push(...listingWarnings(protocol, (await loadListing(protocol)) ?? [], emitted));
  } catch (error) {
    warnings.push(error instanceof Error ? error.message : String(error));
  }
  return warnings;
};

/** Formats warnings for standard error, one to a line. */
export const formatWarnings = (warnings: readonly string[]): string =>
  warnings.map((warning) => `Warning: ${warning}\n`).join('');
