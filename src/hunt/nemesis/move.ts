import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { MessageFilter, RunContext } from './context.ts';
import type { Workload } from './workload.ts';

/** What a move can use besides the run itself. */
export interface MoveContext extends RunContext {
  readonly workload: Workload;
  /** The message types that servers have sent so far. */
  readonly messageTypes: ReadonlySet<string>;
  /** Applies a fault and repairs it later. A newer fault on the same `subject` takes over the repair. */
  readonly inject: (subject: string, fault: Intervention, repair: Intervention) => void;
  /** Runs a task just after a server next sends a client a result, or after a while if none does. */
  readonly afterNextResult: (task: () => void) => void;
  /** Filters the messages now in flight and those sent for a while. */
  readonly filter: (filter: MessageFilter, minimumLatencies?: number) => void;
}

/** One way to disturb a cluster, aimed at a server. */
export interface NemesisMove {
  readonly isAllowed: (run: RunContext) => boolean;
  readonly play: (context: MoveContext, node: NodeId) => void;
}

/** Enough message latencies for an election and a write. */
export const TAKEOVER_LATENCIES = 16;

/** The action of a move. */
export type Play = NemesisMove['play'];
