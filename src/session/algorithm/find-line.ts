import { executionOf } from '../../kit/algorithm/follow.ts';
import {
  type Listing,
  type PseudocodeBlock,
  type PseudocodeLine,
  variantOf,
} from '../../kit/algorithm/listing.ts';
import { type Micros, seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { linesNestedIn } from './line-states.ts';

/**
 * How far ahead a run is searched for a step that runs a line. A playground scenario lasts an hour, but repeats itself.
 */
export const LINE_SEARCH_HORIZON_MICROS = seconds(10);
/** The largest cluster whose story is searched. Larger clusters are slow to play and hard to read. */
const MOST_NODES = 30;

/** Returns the variant of a listing that a scenario runs. */
export const listingFor = (listing: Listing, protocol: Protocol, scenario: Scenario): Listing =>
  variantOf(listing, parametersOf(protocol, scenario));

/**
 * Returns a test for the steps that run a pseudocode line. Only lines with a note can be detected directly. Any other
 * line counts as run together with a line with a note that it encloses or is nested in, or else with its block.
 */
export const executesLinePredicate = (
  listing: Listing,
  lineId: string,
): ((record: EventRecord) => boolean) => {
  const isIt = ({ id }: PseudocodeLine): boolean => id === lineId;
  const block = listing.find(
    ({ heading, lines }: PseudocodeBlock) => isIt(heading) || lines.some(isIt),
  );
  if (block === undefined) return () => false;
  const line = block.lines.find(isIt);
  const marked = block.lines.filter(({ notes }) => notes.length > 0);
  const candidates = line && [
    marked.filter(isIt),
    marked.filter((each) => linesNestedIn(block, line).includes(each)),
    marked.filter((each) => linesNestedIn(block, each).includes(line)).slice(-1),
  ];
  const evidence = candidates?.find((lines) => lines.length > 0);
  return (record) => {
    const execution = executionOf(listing, record);
    if (execution === null) return false;
    return evidence
      ? execution.lines.some((each) => evidence.includes(each.line))
      : execution.blocks.includes(block);
  };
};

/** Plays a run until an event matches, yielding between events. Returns it, or null at `untilMicros`. */
export function* playUntilMatchingEvent(
  run: Run,
  matches: (record: EventRecord) => boolean,
  untilMicros: Micros,
): Generator<void, EventRecord | null> {
  while (!run.advanceSome(untilMicros, 1)) {
    const record = run.records.at(run.eventCount - 1);
    if (record !== undefined && matches(record)) return record;
    yield;
  }
  return null;
}

/** Searches a protocol's stories and counterexamples, with all rules on, for a step that runs a line. */
export function* findLineInStories(
  protocol: Protocol,
  listing: Listing,
  lineId: string,
): Generator<void, { readonly scenario: Scenario; readonly record: EventRecord } | null> {
  const scenarios = [
    ...protocol.scenarios
      .toSorted((one, other) => Number(one.id === 'playground') - Number(other.id === 'playground'))
      .map(({ scenario }) => scenario),
    ...(protocol.ruleScenarios?.() ?? []).map(({ scenario }) => ({ ...scenario, rulesOff: [] })),
  ];
  for (const scenario of scenarios.filter(({ nodes }) => nodes <= MOST_NODES)) {
    const run = Run.start(protocol, scenario, { monitors: false });
    const matches = executesLinePredicate(listingFor(listing, protocol, scenario), lineId);
    const record = yield* playUntilMatchingEvent(
      run,
      matches,
      Math.min(scenario.untilMicros, LINE_SEARCH_HORIZON_MICROS),
    );
    if (record !== null) return { scenario, record };
  }
  return null;
}
