import type { WorkloadKind } from '../../sim/clients/operation.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeState } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** The shared tests that keep failing seeds. A walk of narration uses the usual mode and size, or draws them from its seed. */
export type SeededSearch =
  | 'guarantees'
  | 'copies'
  | 'waits'
  | 'results'
  | 'holders'
  | 'settledFates'
  | 'usualWalks'
  | 'drawnWalks'
  | 'badNetworks'
  | 'badLinks'
  | 'lossReasons'
  | 'remedies'
  | 'placedWalks'
  | 'elections'
  | 'firstTimes'
  | 'hastyWalks'
  | 'byHand'
  | 'byHandPicture'
  | 'longSessions'
  | 'splits'
  | 'identity'
  | 'must'
  | 'quorums'
  | 'physics'
  | 'moments'
  | 'movedRuns'
  | 'motion'
  | 'restarts'
  | 'agreement'
  | 'placements'
  | 'systemWalks'
  | 'setups'
  | 'slowDisks'
  | 'safeguards'
  | 'editedRuns'
  | 'variables';

/** A protocol's adjustments to the shared tests. Its optional `conformance.testing.ts` exports them as `conformance`. */
export interface Conformance {
  /** Runs for declared violations that no story shows, keyed by the property's ID followed by the faults. */
  readonly violations?: Readonly<Record<string, (protocol: Protocol) => Run>>;
  /** Runs that violate a property that no story violates, keyed by the property's ID. See `mutantOf`. */
  readonly witnesses?: Readonly<Record<string, (protocol: Protocol) => Run>>;
  /** Short stories, as text, that execute lines of the algorithm which no other run of the tests does. */
  readonly rareLines?: readonly string[];
  /** If the consistency checkers cannot judge a mix of all operations, a subset for a second random run. */
  readonly checkableOperations?: Protocol['operations'];
  /** The time that one operation may take without faults. Defaults to 2 s. */
  readonly operationMicros?: Micros;
  /** Extra time to serve a client after a random run, for a protocol whose progress is a matter of chance. */
  readonly recoveryMicros?: Micros;
  /** Seeds of each search that once failed. They run in addition to the usual ones. */
  readonly regressionSeeds?: Readonly<Partial<Record<SeededSearch, readonly number[]>>>;
  /** Guarantees with an assumption that no set of faults expresses. A violation must name it in `assumption`. */
  readonly conditionalGuarantees?: readonly string[];
  /** Set if `put` writes a register, which is separate from a list under the same key. */
  readonly hasTypedObjects?: true;
  /** Set if `put` only starts the protocol, and no server stores its value. */
  readonly storesNoWrites?: true;
  /** Set if servers answer clients even when the protocol cannot make progress. */
  readonly answersWithoutProgress?: true;
  /** The request that tests a side's heading, if not the usual write, and the notes that show its success, if a reply does not. */
  readonly sideProbe?: {
    readonly kind?: WorkloadKind;
    /** Set if the request succeeds only if the side then has a leader. */
    readonly needsLeader?: true;
    readonly keyOn?: (side: readonly NodeState[]) => string;
    readonly notes?: readonly string[];
  };
  /** Returns whether a run's settings make a refusal the correct reply to every request. */
  readonly mustRefuseAll?: (run: Run) => boolean;
  /** Returns whether a run's faults were more than the protocol can ever recover from. Safety is still checked. */
  readonly exceedsFaultBound?: (run: Run) => boolean;
}

/** Returns a rule's story with the rule enabled. */
export const ruleStory = (protocol: Protocol, rule: string): Scenario => {
  const story = protocol.ruleScenarios?.().find((each) => each.rule === rule);
  if (story === undefined) throw new Error(`${protocol.title} has no story for ${rule}.`);
  return { ...story.scenario, rulesOff: [] };
};

/** Returns the scenario with every restarted server's disk wiped. */
export const withEmptyDisks = ({ script, ...scenario }: Scenario): Scenario => ({
  ...scenario,
  script: script.flatMap((entry): ScriptEntry[] => {
    const { atMicros, intervention } = entry;
    return intervention.kind === 'restart'
      ? [{ atMicros, intervention: { kind: 'wipeDisk', node: intervention.node } }, entry]
      : [entry];
  }),
});
