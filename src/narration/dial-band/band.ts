/** What the page asks a worker about a dial's band, and what it gets back. */

import { freePlayOf, isFreePlay } from '../../protocols/free-play.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { LinkChanges } from '../../sim/scenario/link-condition.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { currentLeader } from '../cluster/leader.ts';
import type { Dial } from '../dial/strength.ts';
import { withoutDial } from '../dial/turns.ts';
import { setupOf } from '../setup/setup.ts';
import { hasManualTimeouts } from '../setup/timeouts.ts';

/** The number of runs at each strength. */
export const SEEDS = 5;

/** A dial, and the cluster to try it on. */
export interface BandRequest {
  readonly dial: Dial;
  readonly setup: Scenario;
  readonly down: readonly NodeId[];
  /** The changes to links that this dial does not set. */
  readonly otherChanges: LinkChanges;
  /** The server that led when its links, or other single ones, turned bad. Each trial's own leader stands in for it. */
  readonly leader?: NodeId | undefined;
}

/** What became of one request, and of its cluster. */
export interface Trial {
  /** The request's result in a word or two. Null in a protocol without requests. */
  readonly label: string | null;
  readonly isDone: boolean;
  readonly isRefused: boolean;
  /** Null unless the client was told of success. */
  readonly waitMicros: Micros | null;
  /** The time until the last replica had it, if it left data. */
  readonly spreadMicros: Micros | null;
  readonly elections: number;
  readonly suspicions: number;
  /** Names what is wrong with the cluster at the end. */
  readonly condition: string | undefined;
  /** The request's result, if its row is red. No guarantee need be broken. */
  readonly harm: string | undefined;
  /** Names lasting damage that the protocol allows. */
  readonly anomaly: string | undefined;
  /** Names a broken guarantee, which `isExpected` after a broken assumption. */
  readonly violation: string | undefined;
  readonly isExpected: boolean;
  /** Set if a user's code failed, so that nothing else is known. */
  readonly error?: { readonly label: string; readonly text: string };
}

/** By strength, and then by seed. The first strength is 0. */
export type Trials = readonly (readonly Trial[])[];

/** The worker's handler for dials. */
export type DialApi = {
  readonly fillDial: (request: BandRequest, report: (trials: Trials) => void) => Promise<Trials>;
};

/** Actions with lasting effects that a trial does not repeat. */
const UNREPEATED: readonly Intervention['kind'][] = [
  'addNode',
  'removeNode',
  'betray',
  'corrupt',
  'setClock',
  'setDisk',
];

const leadersBefore = new WeakMap<Run['interventions'][number], NodeId | undefined>();

/** Returns the leader before the first change to the links of a dial's ends. Since then, a bad network may have changed it many times. */
const findFirstLeader = (run: Run, { ends }: Dial): NodeId | undefined => {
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
 * Returns the request for a dial's band, or null where a fresh cluster could not stand for the one shown.
 * It depends only on the run and its moment, so that whatever is shared has the band that the screen had.
 */
export const bandRequestOf = (run: Run, dial: Dial): BandRequest | null => {
  const { protocol, scenario, world } = run;
  const setup = setupOf(scenario);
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
    // A run's length grows with each action, and means nothing to a trial.
    setup: { ...setup, untilMicros: freePlayOf(protocol).scenario.untilMicros },
    down: world.nodeIds.filter((id) => isServerId(id) && world.node(id).status !== 'up'),
    otherChanges: withoutDial(run, dial, run.world.linkChanges),
    leader: findFirstLeader(run, dial),
  };
};
