import type { Scenario } from '../sim/scenario/scenario.ts';
import type { HuntBounds } from './bounds.ts';
import type { Coverage } from './coverage.ts';
import type { TargetHit } from './target.ts';

/** A serializable description of a search. */
export interface HuntRequest {
  readonly scenario: Scenario;
  /** A name that `targetNamed` knows. */
  readonly target: string;
  readonly bounds: HuntBounds;
}

/** A run that reached the target. `number` counts runs from 0. */
export interface Find {
  readonly number: number;
  readonly scenario: Scenario;
  readonly sighting: TargetHit;
}

/** A find after shrinking. */
export interface ShrunkFind extends Find {
  /** The number of replays that shrinking took. */
  readonly replays: number;
}

/** The worker handlers of a search. */
export type HuntApi = {
  /** Makes `count` runs, numbered from `first`. With `stopsAtFind`, a find is the last of them. */
  readonly search: (
    batch: HuntRequest & {
      readonly first: number;
      readonly count: number;
      readonly stopsAtFind?: boolean;
    },
  ) => Promise<{
    readonly events: number;
    readonly coverage: Coverage;
    readonly finds: readonly Find[];
  }>;
  readonly shrink: (
    task: HuntRequest & { readonly find: Find; readonly maxReplays?: number },
    report: (smallestSoFar: ShrunkFind) => void,
  ) => Promise<ShrunkFind>;
};
