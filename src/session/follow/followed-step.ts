import type { NodeId } from '../../sim/data/identifiers.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';

/** The step that the code in the page follows. */
export interface FollowedStep {
  readonly run: Run;
  /** Null after an action, until a server takes a step. For a selected server it can also be its crash. */
  readonly record: EventRecord | null;
  /** The selected server. */
  readonly server: NodeId | null;
  /** Whether the user has gone to the step. Otherwise Play has chosen it. */
  readonly isRequested: boolean;
  /** Whether the step has changed a state or a variable. */
  readonly isChange: boolean;
}

/** The followed step, or why there is none: the code has been edited, a question is open, or the run has no code. */
export type Following =
  | ({ readonly status: 'following' } & FollowedStep)
  | { readonly status: 'edited' | 'asking' | 'none' };
