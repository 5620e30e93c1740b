import type { NodeId, RuleId } from '../data/identifiers.ts';
import type { Micros } from '../data/time.ts';
import type { ParameterValue } from '../protocol/protocol-setup.ts';
import type { Intervention } from './intervention.ts';

/** The kinds of move for which a challenge can leave the choice of target to the player. */
export const moveKinds = [
  'crash',
  'restart',
  'pause',
  'resume',
  'partition',
  'cut',
  'heal',
  'deliver',
  'drop',
  'duplicate',
  'fire',
] as const;

export type MoveKind = (typeof moveKinds)[number];

/** A player's move: an intervention, or one of three free ways to let time pass. */
export type ChallengeMove =
  | Intervention
  /** Runs to the next event that is not routine. */
  | { readonly kind: 'step' }
  | { readonly kind: 'wait'; readonly forMicros: Micros }
  /** Releases held messages and runs to the end. */
  | { readonly kind: 'finish' };

/** Permitted moves that share a limit. */
export interface Allowance {
  readonly limit?: number;
  readonly moves: readonly (MoveKind | Intervention)[];
}

/** A required verdict, or a required value of a node's `role`, `value`, `epoch`, `status`, `result` or other field. */
export type WinCondition =
  | { readonly verdict: string; readonly holds: boolean }
  | { readonly node: NodeId; readonly field: string; readonly value: string };

/** The rules to switch back on, and the settings to change, so that a winning attack fails. */
export interface Protection {
  readonly rules?: readonly RuleId[];
  readonly parameters?: Readonly<Record<string, ParameterValue>>;
  readonly nodes?: number;
}

/** A puzzle set on a scenario. It does not affect the scenario's own run. */
export interface Challenge {
  /** The task as the player reads it. */
  readonly goal: string;
  /** When the player takes over; 0 by default. */
  readonly fromMicros?: Micros;
  /** The deadline for moves; the end of the run by default. */
  readonly untilMicros?: Micros;
  /** The player wins when all of these are true together. */
  readonly conditions: readonly WinCondition[];
  /** Whether the conditions are checked only at the end of the run, instead of after every move. */
  readonly isJudgedAtEnd?: true;
  readonly allowances: readonly Allowance[];
  readonly hints?: readonly string[];
  /** The number of interventions in a good solution. */
  readonly par?: number;
  /** Shown after a win. */
  readonly explanation?: string;
  readonly protection?: Protection;
  readonly solution?: readonly ChallengeMove[];
}
