import { isBlocked } from '../../check/metrics/blocked-requests.ts';
import { RunObserver } from '../../check/run/run-observer.ts';
import {
  describeErrorAfterEnding,
  type NarrationStop,
  type Narrator,
} from '../../narration/index.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isUserProtocol } from '../../sim/protocol/state-changes.ts';
import { scriptEntryOf } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { endsRunEarly, ScenarioError } from '../../sim/scenario/errors.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { clientIds } from '../../sim/world/nodes.ts';
import { World } from '../../sim/world/world.ts';
import type { ResultToExplain } from './explanation.ts';
import { badClaimsOf } from './results.ts';

/** A result in one run. */
export interface ResultOccurrence {
  readonly atMicros: Micros;
  /** The IDs of the scripted writes that it loses. */
  readonly lostWrites: readonly string[];
  /** For a blocked request: when it was sent. */
  readonly sinceMicros?: Micros;
  /** For an ending: equal in runs that have the same result. */
  readonly signature?: string;
}

/** One replay. */
export interface WhyReplayTrial {
  readonly occurrence: ResultOccurrence | null;
  /** The scenario without the steps that no longer apply, such as restarting a server that has not crashed. */
  readonly scenario: Scenario;
  readonly events: number;
  /** Whether it ran to its end with every step, and the property applies to its setup. */
  readonly isFaithful: boolean;
  /** Whether the property was kept, and is guaranteed with this setup and these faults. */
  readonly isPromised: boolean;
  /** The error in a user's code that ended it without the result, which might have come later. */
  readonly error?: string | undefined;
}

/** A workload's requests depend on timing, so their IDs mean nothing in another run. */
const isScripted = (scenario: Scenario, request: string): boolean =>
  scenario.clients[clientIds(scenario).indexOf(clientOf(request))]?.workload === undefined;

const clientOf = (request: string): string => request.split('#')[0] ?? '';

const findBlocked = (
  { operations }: RunObserver,
  { nowMicros, scenario }: World,
  id: string,
  original?: ResultOccurrence,
): ResultOccurrence | null => {
  const candidates = operations.filter((each) =>
    original === undefined || isScripted(scenario, id)
      ? each.id === id
      : each.client === clientOf(id) &&
        (each.completedAtMicros ?? nowMicros) > (original.sinceMicros ?? 0),
  );
  const found = candidates.find((each) => isBlocked(each, nowMicros));
  if (found === undefined) return null;
  return {
    atMicros: found.completedAtMicros ?? nowMicros,
    lostWrites: [],
    sinceMicros: found.invokedAtMicros,
  };
};

const findViolation = (
  observer: RunObserver,
  world: World,
  id: string,
  original?: ResultOccurrence,
): ResultOccurrence | null => {
  const verdict = observer.judge(world).find((each) => each.id === id);
  if (verdict?.status !== 'violated') return null;
  const lostWrites = observer.lostWrites(world).filter((each) => isScripted(world.scenario, each));
  const [subject] = original?.lostWrites ?? [];
  return subject === undefined || lostWrites.includes(subject)
    ? { atMicros: verdict.atMicros ?? world.nowMicros, lostWrites }
    : null;
};

/** The engine skips the inapplicable steps of a script from an earlier revision, and this one precedes all. */
const SKIPPING_REVISION = 0;

/**
 * Replays a scenario, looking for a result at each of `moments`. Given the `original`
 * occurrence, only the same one counts. A scenario that cannot run has no result.
 */
export const runTrial = (
  protocol: Protocol,
  scenario: Scenario,
  { id, kind }: ResultToExplain,
  moments: readonly Micros[],
  original?: ResultOccurrence,
): WhyReplayTrial => {
  const observer = new RunObserver(protocol, scenario, {
    properties: kind === 'violation' ? [id] : [],
  });
  const find = kind === 'violation' ? findViolation : findBlocked;
  const applies = new Map<ScriptEntry, boolean>();
  let occurrence: ResultOccurrence | null = null;
  const world = new World(
    protocol,
    {
      ...scenario,
      parameters: {
        ...protocol.formerParameters?.[scenario.revision ?? 0],
        ...scenario.parameters,
      },
      revision: SKIPPING_REVISION,
    },
    {
      onRecord: (record) => {
        if (occurrence === null) observer.observe(record);
        if (record.kind !== 'intervention') return;
        const entry = scriptEntryOf(record);
        applies.set(entry, applies.get(entry) || record.skipped === undefined);
      },
    },
  );
  let isFaithful = false;
  let isPromised = false;
  let failure: string | undefined;
  try {
    for (const micros of moments) {
      if (occurrence !== null) break;
      world.advanceTo(micros);
      if (kind !== 'ending') occurrence = find(observer, world, id, original);
    }
    // Only playing the remaining steps shows which of them apply.
    const lastMicros = Math.min(scenario.script.at(-1)?.atMicros ?? 0, Math.max(...moments));
    if (lastMicros > world.nowMicros) world.advanceTo(lastMicros);
    const verdict = occurrence ? undefined : observer.judge(world).find((each) => each.id === id);
    isFaithful =
      ![...applies.values()].includes(false) && !(verdict?.isIrrelevant && !verdict.isVacuous);
    isPromised = verdict?.promised === true;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    if (occurrence === null && endsRunEarly(error) && isUserProtocol(protocol))
      failure = error.what;
  }
  const script = scenario.script.filter((entry) => applies.get(entry) !== false);
  return {
    occurrence,
    scenario: { ...scenario, script },
    events: world.eventCount,
    isFaithful,
    isPromised,
    error: failure,
  };
};

/** Plays a scenario up to its last action. Returns null under a workload, which never ends, or if it cannot run. */
export const playActions = (protocol: Protocol, scenario: Scenario): Run | null => {
  if (scenario.clients.some(({ workload }) => workload !== undefined)) return null;
  try {
    const run = Run.start(protocol, scenario);
    run.advanceTo(scenario.script.at(-1)?.atMicros ?? 0);
    return run;
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
};

/** Returns the ending that follows a scenario's last action, if it has one. */
export const findEndingOf = (
  protocol: Protocol,
  narrator: Narrator,
  scenario: Scenario,
): NarrationStop | undefined => {
  const run = playActions(protocol, scenario);
  if (run === null) return undefined;
  const action = run.interventions.at(-1);
  return narrator.episodeFrom(run, action ? action.index + 1 : run.firstEventCount).stops.at(-1);
};

/** Finding an ending takes as long as about this many events. */
const ENDING_EVENTS = 30_000;

/** Looks for a result in the ending of a trial's scenario. Given the `original`, another result with the same harm does not count. */
export const judgeEnding = (
  protocol: Protocol,
  narrator: Narrator,
  trial: WhyReplayTrial,
  { id }: ResultToExplain,
  original?: ResultOccurrence,
): WhyReplayTrial => {
  const ending = findEndingOf(protocol, narrator, trial.scenario);
  const badClaims = badClaimsOf(ending);
  const claim = badClaims.find((each) => each.id === id)?.claim;
  const signature = JSON.stringify([
    claim?.kind,
    claim?.result?.effect,
    claim?.result?.value,
    badClaims.some((each) => each.claim.overridesFate),
    // A cluster's condition is the same result only if it still fails the same requests.
    id === 'blocked:cluster' &&
      badClaims
        .flatMap(({ claim: { request }, isNews }) =>
          isNews && request && request.outcome !== 'ok' ? request.id : [],
        )
        .sort(),
  ]);
  const isFound = ending && claim && signature === (original?.signature ?? signature);
  return {
    ...trial,
    occurrence: isFound ? { atMicros: ending.atMicros, lostWrites: [], signature } : null,
    error:
      isFound || !isUserProtocol(protocol)
        ? undefined
        : (trial.error ?? describeErrorAfterEnding(ending)),
    events: trial.events + ENDING_EVENTS,
  };
};
