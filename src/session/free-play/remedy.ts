/**
 * Finds a remedy: a change of setup, such as longer timeouts, that removes what went wrong at an ending. A replay must
 * confirm that it works.
 */

import { partition, sortBy } from 'es-toolkit';
import {
  advanceIncrementally,
  computeEpisodeIncrementallyAt,
  episodeOfLastActionAt,
  type InterruptibleTask,
  type NarrationStop,
} from '../../narration/index.ts';
import { harmOfClaim } from '../../narration/results.ts';
import {
  changeSetupKeepingLeaderRegion,
  replayInOtherSetupIncrementally,
  type ScenarioChanges,
  scaledTimeoutsChange,
  scenarioWithoutActions,
  setupVariantsOf,
} from '../../narration/setup.ts';
import { judgeRead } from '../../protocols/families/stores/judge-read.ts';
import { freePlayOf, isPrepared } from '../../protocols/free-play.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { MAX_REPLAYED_EVENTS } from '../setup/last-ending.ts';
import type { FreePlayNextStep } from './step.ts';
import { suggestAction } from './suggest-action.ts';

type Remedy = Extract<FreePlayNextStep, { readonly kind: 'remedy' }>;
type Ending = NarrationStop<'ending'>['ending'];

/** How long a trial run continues past the ending, since a mode that waits for more replicas answers later. */
const GRACE_MICROS = seconds(1);
/**
 * The maximum number of modes that are replayed in full, which is costly because it simulates ahead from each action.
 */
const MAX_REPLAYED_MODES = 3;

const endingAt = (run: Run): Ending | undefined => episodeOfLastActionAt(run)?.stops.at(-1)?.ending;

const hasStaleRead = ({ claims }: Ending): boolean => claims.some(({ result }) => result?.isStale);

const advisesScaling = ({ claims, messageFault }: Ending): boolean =>
  messageFault?.timeoutFactor !== undefined ||
  claims.some(({ advice }) => advice?.kind === 'scale');

/**
 * Returns the kind of remedy that the current ending needs, or null. Longer timeouts wait until the user has followed
 * the ending's advice, sent a request that meets the fault, and made any urgent restart. They come first only if damage
 * has been done, which only a replay can undo.
 */
export const neededRemedyKindOf = (run: Run): 'timeouts' | 'mode' | null => {
  const ending = endingAt(run);
  if (ending === undefined || run.records.length > MAX_REPLAYED_EVENTS) return null;
  // Suggest no remedy for a stale read in an experiment, where it is the lesson.
  if (hasStaleRead(ending)) return isPrepared(run.scenario) ? null : 'mode';
  if (!advisesScaling(ending)) return null;
  const step = ending.claims.some(({ harm }) => harm === 'damage') ? null : suggestAction(run);
  const isUnfinished = step && (['advice', 'request'].includes(step.kind) || 'isUrgent' in step);
  return isUnfinished ? null : 'timeouts';
};

/** Returns what a task finds, or null if its run is refused or stops with an error. */
function* orNull<Result>(steps: InterruptibleTask<Result>): InterruptibleTask<Result | null> {
  try {
    return yield* steps;
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

function* runUntil(
  { protocol }: Pick<Run, 'protocol'>,
  scenario: Scenario,
  untilMicros: number,
): InterruptibleTask<Run> {
  const run = Run.start(protocol, scenario, { monitors: false });
  yield* advanceIncrementally(run, Math.min(untilMicros, scenario.untilMicros));
  return run;
}

/** Whether a replay serves every request that the original served, and no read is stale. Refusing the read is no cure. */
const servesFreshReads = (original: Run, { operations }: Run): boolean =>
  original.operations.every(
    ({ id, outcome }) =>
      outcome !== 'ok' || operations.find((each) => each.id === id)?.outcome === 'ok',
  ) &&
  operations.every((each) => {
    const { forgotten, missed } = judgeRead(each, operations) ?? {};
    return !forgotten && !missed;
  });

/**
 * Runs the unchanged script in another mode, and returns the clients' total waiting time, or null if a read is still
 * stale. Another mode also sends other messages, so a second seed is tried to rule out luck.
 */
function* tryMode(original: Run, changes: ScenarioChanges): InterruptibleTask<number | null> {
  const changed = changeSetupKeepingLeaderRegion(original.protocol, original.scenario, changes);
  let waitMicros = 0;
  for (const seed of [changed.seed, changed.seed + 1]) {
    const trial = yield* runUntil(
      original,
      { ...changed, seed },
      original.nowMicros + GRACE_MICROS,
    );
    if (!servesFreshReads(original, trial)) return null;
    for (const { completedAtMicros, invokedAtMicros } of trial.operations)
      waitMicros += (completedAtMicros ?? trial.nowMicros) - invokedAtMicros;
  }
  return waitMicros;
}

/**
 * Lists the modes that seem to avoid a stale read, the one with the shortest waits first. If reverting one of the
 * user's own settings is enough, that setting is the cause, and no other is tried.
 */
function* listModes(original: Run): InterruptibleTask<readonly Remedy[]> {
  const { protocol, scenario } = original;
  const usual = parametersOf(protocol, freePlayOf(protocol).scenario);
  const groups = partition(
    setupVariantsOf(protocol, scenario),
    ({ changes, id }) => parametersOf(protocol, { ...scenario, ...changes })[id] === usual[id],
  );
  const found: { readonly remedy: Remedy; readonly waitMicros: number }[] = [];
  for (const group of groups) {
    for (const { changes, phrase } of group) {
      const waitMicros = yield* orNull(tryMode(original, changes));
      const remedy = { kind: 'remedy', name: `Replay with ${phrase}`, changes } as const;
      if (waitMicros !== null) found.push({ remedy, waitMicros });
    }
    if (found.length > 0) break;
  }
  return sortBy(found, ['waitMicros'])
    .slice(0, MAX_REPLAYED_MODES)
    .map(({ remedy }) => remedy);
}

const longerTimeouts = ({ protocol, scenario }: Run, { messageFault }: Ending): Remedy => ({
  kind: 'remedy',
  name: messageFault?.timeoutFactor ? 'Try longer timeouts' : 'Scale timeouts',
  changes: scaledTimeoutsChange(protocol, scenario, messageFault?.timeoutFactor),
});

/** Replays the user's actions as the button would, and returns whether the harm is gone. */
function* cures(original: Run, ending: Ending, { changes }: Remedy): InterruptibleTask<boolean> {
  const { protocol, scenario } = original;
  const setup = changeSetupKeepingLeaderRegion(protocol, scenarioWithoutActions(scenario), changes);
  const { run } = yield* replayInOtherSetupIncrementally(original, setup);
  const stop = episodeOfLastActionAt(run)?.stops.at(-1);
  if (!stop?.ending || stop.ending.claims.some((each) => harmOfClaim(each) === 'damage'))
    return false;
  yield* advanceIncrementally(run, Math.min(stop.atMicros, run.scenario.untilMicros));
  if (hasStaleRead(ending)) return servesFreshReads(original, run);
  const isServed = stop.ending.claims.every(({ result }) => result?.reply !== 'unknown');
  return isServed && !advisesScaling(stop.ending);
}

function* searchCopy(
  shown: Pick<Run, 'nowMicros' | 'protocol' | 'scenario'>,
  ending: Ending,
): InterruptibleTask<Remedy | null> {
  const original = yield* runUntil(shown, shown.scenario, shown.nowMicros);
  yield* computeEpisodeIncrementallyAt(original);
  const candidates = hasStaleRead(ending)
    ? yield* listModes(original)
    : [longerTimeouts(original, ending)];
  for (const remedy of candidates)
    if (yield* orNull(cures(original, ending, remedy))) return remedy;
  return null;
}

/**
 * Starts the search for the remedy that `neededRemedyKindOf` asks for. It works on a copy, so the run may move meanwhile.
 */
export const findRemedy = (run: Run): InterruptibleTask<Remedy | null> => {
  const { nowMicros, protocol, scenario } = run;
  const ending = endingAt(run);
  if (ending === undefined) throw new Error('Only an ending has a remedy.');
  return searchCopy({ nowMicros, protocol, scenario }, ending);
};
