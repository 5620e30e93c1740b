import { isChanged } from '../../sim/changes/changes.ts';
import type { RuleId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** A rule that an action needed: with it the run keeps a safety requirement, and without it the run does not. */
export interface Safeguard {
  readonly rule: RuleId;
  readonly actionMicros: Micros;
  /** The rule is switched off from this time: that of the action, or of one shortly before it. */
  readonly offFromMicros: Micros;
  /** The ID of the property that is then violated, with the monitor's sentence and its time. */
  readonly property: string;
  readonly sentence: string;
  readonly harmMicros: Micros;
  /** From this time, naming the rule gives nothing away: the run has passed the harm, or reached its ending. */
  readonly knownMicros: Micros;
  /** The end of both replays. */
  readonly untilMicros: Micros;
}

/** The worker handler. It examines the last action of a scenario. */
export type SafeguardApi = {
  readonly findSafeguard: (scenario: Scenario) => Promise<Safeguard | null>;
};

/** Each action takes a search, so only the first ones are examined. */
const MAX_ACTIONS = 40;

/** Returns the times of a scenario's actions, in order. Entries of one instant are one action, and those at 0 are its setting. */
export const actionTimesOf = ({ script }: Scenario): readonly Micros[] =>
  [...new Set(script.map(({ atMicros }) => atMicros))]
    .filter((atMicros) => atMicros > 0)
    .sort((one, other) => one - other);

/** Returns the times of the actions to examine. An altered algorithm and a challenge have none. */
export const examinedTimesOf = (scenario: Scenario, nowMicros: Micros): readonly Micros[] =>
  isChanged(scenario) || scenario.rulesOff?.length || scenario.challenge
    ? []
    : actionTimesOf(scenario)
        .filter((atMicros) => atMicros <= nowMicros)
        .slice(0, MAX_ACTIONS);

/** Keeps the first finding of each rule. One that the next action overtook is about a run that never happened. */
export const selectSafeguards = (
  scenario: Scenario,
  findings: readonly (Safeguard | null)[],
): readonly Safeguard[] =>
  findings
    .flatMap((each) => each ?? [])
    .filter(({ actionMicros, knownMicros }) =>
      scenario.script.every(({ atMicros }) => atMicros <= actionMicros || atMicros >= knownMicros),
    )
    .filter(({ rule }, index, all) => all.findIndex((each) => each.rule === rule) === index);
