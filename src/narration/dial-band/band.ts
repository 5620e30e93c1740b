/**
 * The messages between the page and the worker that computes a dial's band: the strip that shows how the cluster copes
 * at each strength of network loss or delay.
 */

import { freePlayOf, isFreePlay } from '../../protocols/free-play.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { LinkChanges } from '../../sim/scenario/link-condition.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { currentLeader } from '../cluster/leader.ts';
import type { NetworkFaultDial } from '../dial/strength.ts';
import { linkChangesKeptByDial } from '../dial/turns.ts';
import { scenarioWithoutActions } from '../setup/setup.ts';
import { hasManualTimeouts } from '../setup/timeouts.ts';

/** The number of runs at each strength. */
export const SEEDS_PER_DIAL_STRENGTH = 5;

/** A request to compute a band: the dial, and the cluster to try it on. */
export interface DialTrialsRequest {
  readonly dial: NetworkFaultDial;
  readonly setup: Scenario;
  readonly down: readonly NodeId[];
  /** The run's other changes to links, which this dial does not set. */
  readonly otherChanges: LinkChanges;
  /**
   * The server that was the leader when its links, or other individual links, were made bad. Each trial applies those
   * changes to its own leader instead.
   */
  readonly leader?: NodeId | undefined;
}

/** The result of one run: what became of its request, and of its cluster. */
export interface DialTrialResult {
  /** The request's result in a word or two. Null in a protocol without requests. */
  readonly label: string | null;
  readonly isDone: boolean;
  readonly isRefused: boolean;
  /** How long the client waited. Null unless its request succeeded. */
  readonly waitMicros: Micros | null;
  /** The time until the last replica had the request's data. Null if it stored none. */
  readonly spreadMicros: Micros | null;
  readonly elections: number;
  readonly suspicions: number;
  /** The label of what is wrong with the cluster at the end, if anything. */
  readonly condition: string | undefined;
  /**
   * The word for the request's result, if that result is shown in red. This does not imply that a guarantee is broken.
   */
  readonly harm: string | undefined;
  /** The label of lasting damage that the protocol allows, if any. */
  readonly anomaly: string | undefined;
  /**
   * The label of a violated guarantee, if any. `isExpected` is true if the run first broke one of the protocol's
   * assumptions.
   */
  readonly violation: string | undefined;
  readonly isExpected: boolean;
  /** Set if the user's code threw an error. The other fields then mean nothing. */
  readonly error?: { readonly label: string; readonly text: string };
}

/** The trials, indexed by strength and then by seed. The first strength is 0. */
export type DialTrialResults = readonly (readonly DialTrialResult[])[];

/** The worker's handler for dials. */
export type DialWorkerApi = {
  readonly fillDial: (
    request: DialTrialsRequest,
    report: (trials: DialTrialResults) => void,
  ) => Promise<DialTrialResults>;
};

/** The kinds of action whose lasting effects a trial does not reproduce. A run with any of them gets no band. */
const UNREPEATED: readonly Intervention['kind'][] = [
  'addNode',
  'removeNode',
  'betray',
  'corrupt',
  'setClock',
  'setDisk',
];

const leadersBefore = new WeakMap<Run['interventions'][number], NodeId | undefined>();

/**
 * Returns the leader just before the first change to the links that a dial controls. Since then, the bad network may
 * have replaced the leader many times.
 */
const findFirstLeader = (run: Run, { ends }: NetworkFaultDial): NodeId | undefined => {
  const past = run.interventions.filter(({ index }) => index < run.eventCount);
  const healIndex = past.findLastIndex(
    ({ entry: { intervention } }) => intervention.kind === 'heal' && intervention.resetsLinks,
  );
  const first = past.slice(healIndex + 1).find(({ entry: { intervention } }) => {
    const named = intervention.kind === 'setLink' ? [intervention.from, intervention.to] : [];
    return named.some(Boolean) && ends.every((id) => named.includes(id));
  });
  if (first === undefined) return undefined;
  if (!leadersBefore.has(first)) {
    const world = run.fork(first.index);
    leadersBefore.set(first, currentLeader({ protocol: run.protocol, world })?.id);
  }
  return leadersBefore.get(first);
};

/**
 * Returns the request for a dial's band, or null if a fresh cluster could not represent the one shown. It depends only
 * on the run and its current moment, so a shared run has the same band as the screen had.
 */
export const dialTrialsRequestOf = (run: Run, dial: NetworkFaultDial): DialTrialsRequest | null => {
  const { protocol, scenario, world } = run;
  const setup = scenarioWithoutActions(scenario);
  const isRepeatable =
    isFreePlay(scenario) &&
    // A student's code runs only in its sandbox.
    !('submission' in protocol) &&
    dial.ends.every(isServerId) &&
    !world.isHolding &&
    world.cutLinks().length === 0 &&
    !hasManualTimeouts(protocol, scenario) &&
    scenario.script.every(
      (entry) => setup.script.includes(entry) || !UNREPEATED.includes(entry.intervention.kind),
    );
  if (!isRepeatable) return null;
  return {
    dial,
    // Use the default length. A run's own length grows with each action, and does not matter to a trial.
    setup: { ...setup, untilMicros: freePlayOf(protocol).scenario.untilMicros },
    down: world.nodeIds.filter((id) => isServerId(id) && world.node(id).status !== 'up'),
    otherChanges: linkChangesKeptByDial(run, dial, run.world.linkChanges),
    leader: findFirstLeader(run, dial),
  };
};
