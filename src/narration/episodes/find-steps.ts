import { isPlaced } from '../../sim/scenario/regions.ts';
import type { InterruptibleTask } from '../lookahead/task.ts';
import {
  adjustStopsForLateMessages,
  adjustStopsForLongLatency,
  hasLossyOrSlowNetwork,
} from '../message-faults/late-messages.ts';
import {
  beginMessageFaultSearch,
  findMessageFaultStop,
} from '../message-faults/message-fault-stops.ts';
import { hasMessageFaultStops } from '../message-faults/message-faults.ts';
import {
  foldRepeatedElections,
  type StepsWithFoldedElections,
} from '../message-faults/repeated-elections.ts';
import type { NarrationStop } from '../model/stop.ts';
import { findPhaseOccurrences, type PhaseOccurrence } from '../phases/occurrences.ts';
import { findRetryStops } from '../phases/retries.ts';
import type { StateChangeFinder } from '../phases/transitions.ts';

import type { EpisodeContext, LookaheadContext } from './context.ts';

/** The occurrences of the protocol's phases in a lookahead. */
export interface LookaheadPhaseSteps {
  readonly occurrences: readonly PhaseOccurrence[];
  readonly fold: StepsWithFoldedElections;
  readonly narrated: ReturnType<typeof findPhaseOccurrences>['events'];
  readonly recurring: ReturnType<typeof findPhaseOccurrences>['recurring'];
}

/** Returns the occurrences of phases from `firstEvent` on. Repeated elections are taken out, to be counted instead. */
export const findPhaseSteps = (
  { lookahead, phases, run }: LookaheadContext,
  firstEvent: number,
): LookaheadPhaseSteps => {
  const {
    events: narrated,
    occurrences: all,
    recurring,
  } = findPhaseOccurrences(phases, lookahead, firstEvent);
  const fold = foldRepeatedElections(phases, lookahead, all);
  const isBad = hasLossyOrSlowNetwork(lookahead);
  const occurrences = fold.occurrences.map((one) => {
    if (isBad) return adjustStopsForLateMessages(one, phases, lookahead);
    return isPlaced(run.scenario) ? adjustStopsForLongLatency(one, phases, lookahead) : one;
  });
  return { fold, narrated, occurrences, recurring };
};

/** What happens in a lookahead besides the protocol's phases. */
export interface NonPhaseEvents {
  readonly retries: readonly NarrationStop[];
  readonly transitions:
    | (ReturnType<StateChangeFinder> extends InterruptibleTask<infer Found> ? Found : never)
    | undefined;
  readonly search: ReturnType<typeof beginMessageFaultSearch>;
  /**
   * The stop for the first message fault on a lossy or slow network. The list is empty if it gets no stop of its own.
   */
  readonly messageFaults: readonly NarrationStop[];
  /** The same first message fault, even if it gets no stop of its own. */
  readonly cause: NarrationStop | null | undefined;
}

/** Finds the clients' retries, the changes of state in a user's machine, and the effects of lost or late messages. */
export function* findNonPhaseEvents(
  { lookahead, run }: LookaheadContext,
  occurrences: readonly PhaseOccurrence[],
  firstEvent: number,
  findTransitions: EpisodeContext['findTransitions'],
): InterruptibleTask<NonPhaseEvents> {
  const retries = findRetryStops(lookahead);
  const transitions = findTransitions && (yield* findTransitions(run, lookahead, firstEvent));
  const search = beginMessageFaultSearch(run, lookahead);
  const messageFaultStop =
    search && (yield* findMessageFaultStop(search, lookahead, occurrences, retries));
  const messageFaults =
    messageFaultStop && hasMessageFaultStops(lookahead) ? [messageFaultStop] : [];
  const cause =
    messageFaultStop ??
    (search && (yield* findMessageFaultStop(search, lookahead, [], transitions?.stops ?? [])));
  return { cause, messageFaults, retries, search, transitions };
}
