import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { CommonStop, Phases } from '../../sim/protocol/phases.ts';
import type { InterventionRecord } from '../../sim/run/record.ts';
import { causalChainOf } from '../lookahead/causes.ts';
import { clusterViewOfLookahead, type Lookahead } from '../lookahead/lookahead.ts';
import type { InterruptibleTask } from '../lookahead/task.ts';
import { mergeArrivalIntoStep } from '../messages/arrivals.ts';
import {
  MESSAGE_PROGRESS_AT_STOP,
  MIN_STOP_GAP_MICROS,
  type NarrationStop,
} from '../model/stop.ts';
import type { PhaseOccurrence } from '../phases/occurrences.ts';
import { rewordStopForPendingDiskWrites } from '../phases/pending-steps.ts';
import { isTemporaryWaitStop } from '../phases/retries.ts';
import { scheduleArrivalStops } from '../phases/schedule-arrivals.ts';
import type { recoveringServersOf } from '../recovery/returns.ts';
import { findRecoveryStops } from '../recovery/steps.ts';

import type { LookaheadContext } from './context.ts';
import { describePhaseOccurrence } from './describe-occurrence.ts';
import type { LookaheadPhaseSteps, NonPhaseEvents } from './find-steps.ts';

/**
 * The least time between a stop (a moment at which Next pauses) and the next step, which leaves room for several more
 * stops.
 */
const MARGIN_MICROS = 4 * MIN_STOP_GAP_MICROS;
const COMMON_STOPS: readonly CommonStop[] = ['waiting', 'lost', 'diverged', 'discarded'];
/**
 * The kinds of shared stop for a protocol that declares no phases. It gets more, because only the comparison of its
 * replicas shows it at work.
 */
const UNDECLARED_STOPS: readonly string[] = [
  ...COMMON_STOPS,
  'behind',
  'converged',
  'differ',
  'agree',
];

/** An occurrence of a phase, and the time of its stop. */
interface Scheduled {
  readonly one: PhaseOccurrence;
  readonly atMicros: Micros;
}

/** Returns the scripted action that comes next, if there is one. */
export const nextScriptedActionOf = ({ records }: Lookahead) =>
  records.find(({ kind }) => kind === 'intervention');

/**
 * Returns the time for a step's stop: when the step is on disk and its messages are visibly in flight, or earlier if
 * the next step comes first.
 */
const stopTimeOf = (
  one: PhaseOccurrence,
  next: PhaseOccurrence | undefined,
  lookahead: Lookahead,
): Micros => {
  const { record } = one.last;
  const { atMicros, sent } =
    lookahead.records.find(({ cause, kind }) => kind === 'diskDone' && cause === record.index) ??
    record;
  const flightMicros = Math.min(
    lookahead.log.delayMicros,
    ...sent.map((each) => (each.diesAtMicros ?? each.arrivesAtMicros) - atMicros),
  );
  const waitMicros =
    sent.length === 0 || one.phase === null
      ? 0
      : Math.floor(flightMicros * MESSAGE_PROGRESS_AT_STOP);
  const nextMicros = Math.min(
    next?.notes.find((each) => each.atMicros > record.atMicros)?.atMicros ?? lookahead.untilMicros,
    one.overtakenAtMicros ?? lookahead.untilMicros,
  );
  return Math.max(record.atMicros, Math.min(atMicros + waitMicros, nextMicros - MARGIN_MICROS));
};

/** Gives each occurrence the time of its stop, keeping their order. */
const scheduleStops = (
  occurrences: readonly PhaseOccurrence[],
  lookahead: Lookahead,
): readonly Scheduled[] => {
  const planned: Scheduled[] = [];
  for (const one of occurrences) {
    const next = occurrences.find(({ last }) => last.atMicros > one.last.atMicros);
    const earliestMicros = planned.at(-1)?.atMicros ?? 0;
    planned.push({ one, atMicros: Math.max(earliestMicros, stopTimeOf(one, next, lookahead)) });
  }
  // A scripted action that waits for a message happens as that message is sent, which is before the phase's usual stop.
  // Move such a stop ahead of the action.
  const nextAction = nextScriptedActionOf(lookahead);
  return planned.map(({ atMicros, one }) => ({
    one,
    atMicros:
      nextAction && one.last.record.index < nextAction.index
        ? Math.max(one.last.atMicros, Math.min(atMicros, nextAction.atMicros - MARGIN_MICROS))
        : atMicros,
  }));
};

/**
 * Delays a stop until after the stops of the phases before it. A phase's stop waits for its messages to leave, so a
 * later step could otherwise be shown first.
 */
const afterItsCauses = (
  stop: NarrationStop,
  scheduled: readonly Scheduled[],
  lookahead: Lookahead,
): NarrationStop => {
  const chain = causalChainOf(stop.event, lookahead);
  const before = scheduled.filter(
    ({ one }) =>
      one.last.record.index < stop.event || one.notes.some(({ record }) => chain.includes(record)),
  );
  return {
    ...stop,
    atMicros: Math.max(stop.atMicros, ...before.map(({ atMicros }) => atMicros)),
  };
};

/**
 * Returns the stops that are found in the same way for every protocol: a waiting client, lost messages and differences
 * between replicas.
 */
const commonStopsOf = (
  phases: Phases<never>,
  { log }: Lookahead,
  afterMicros: Micros,
): readonly NarrationStop[] => {
  const kinds: readonly string[] =
    phases.commonStops ?? (phases.stops ? COMMON_STOPS : UNDECLARED_STOPS);
  return log.outcomes.filter(
    ({ atMicros, claim, isRoutine, kind }) =>
      atMicros > afterMicros &&
      !isRoutine &&
      (claim !== undefined || kind === 'lost') &&
      kinds.includes(claim?.kind === 'waiting' ? 'waiting' : kind),
  );
};

/**
 * The event and time after which stops are planned, with the earlier actions whose messages and recovering servers
 * still need captions.
 */
interface PlanStart {
  readonly firstEvent: number;
  readonly afterMicros: Micros;
  readonly untoldActions: readonly InterventionRecord[];
  readonly recovery: ReturnType<typeof recoveringServersOf>;
}

/** Lists every candidate for a stop, in order of time. */
export const planStops = (
  { lookahead, phases }: LookaheadContext,
  { narrated, occurrences }: Pick<LookaheadPhaseSteps, 'narrated' | 'occurrences'>,
  {
    messageFaults,
    retries,
    transitions,
  }: Pick<NonPhaseEvents, 'messageFaults' | 'retries' | 'transitions'>,
  { afterMicros, firstEvent, recovery, untoldActions }: PlanStart,
): readonly (Scheduled | NarrationStop)[] => {
  const scheduled = scheduleStops(occurrences, lookahead);
  const derived = [
    ...findRecoveryStops(recovery, lookahead, narrated),
    ...retries,
    ...messageFaults,
  ]
    .filter(({ event }) => event >= firstEvent)
    .map((stop) => afterItsCauses(stop, scheduled, lookahead));
  const arrivals = scheduleArrivalStops(lookahead, untoldActions, scheduled);
  return [
    ...lookahead.log.outcomes.filter(({ decidingEvent = -1 }) => decidingEvent >= firstEvent),
    ...arrivals,
    ...scheduled,
    ...commonStopsOf(phases, lookahead, afterMicros).filter(
      (stop) => !isTemporaryWaitStop(stop, lookahead),
    ),
    ...derived.filter(
      (each) => !each.recovery || !arrivals.some(({ event }) => event === each.event),
    ),
    // These come last, so that they sort after other stops with the same time. A stop with a claim is dropped if
    // another stop pushes it to a later time.
    ...(transitions?.stops ?? []),
  ].sort((a, b) => a.atMicros - b.atMicros);
};

/** Returns a key for what a stop says, so that no two stops after one action say the same thing. */
const contentOf = ({
  claim,
  decidingEvent,
  event,
  isTransition,
  kind,
  phase,
  text,
  type,
}: NarrationStop): unknown =>
  phase
    ? [phase.id, claim?.facts ?? [phase.step.nodes, phase.step.data, phase.subject]]
    : (claim?.evidence ?? [
        type === 'arrival' ? type : kind,
        event,
        (decidingEvent || isTransition) && text,
      ]);

/**
 * Whether a planned stop would be false if another stop pushed it to `atMicros`. A stop with a claim is known to be
 * true only at its own time.
 */
const isOutdatedAt = (each: Scheduled | NarrationStop, atMicros: Micros): boolean =>
  'one' in each
    ? atMicros >= (each.one.outdatedAtMicros ?? Number.POSITIVE_INFINITY)
    : 'claim' in each && atMicros > each.atMicros;

/** Advances the lookahead's world to a time, but not past a scripted action at that time. */
const advanceTo = (lookahead: Lookahead, atMicros: Micros): void => {
  const [{ world }, action] = [lookahead, nextScriptedActionOf(lookahead)];
  if (action?.atMicros === atMicros)
    while (world.eventCount < action.index && world.step(atMicros));
  else world.advanceTo(atMicros);
};

/** Adds a stop unless it repeats another. An arrival and the step that it causes become one. */
const withStop = (
  stops: readonly NarrationStop[],
  stop: NarrationStop,
  stepEvent: number | null,
): readonly NarrationStop[] => {
  if (stops.some((other) => isSameValue(contentOf(other), contentOf(stop)))) return stops;
  const previous = stops.at(-1);
  return previous?.type === 'arrival' && previous.event === stepEvent
    ? [...stops.slice(0, -1), mergeArrivalIntoStep(previous, stop)]
    : [...stops, stop];
};

/**
 * Words the planned stops before `untilMicros`, advancing the world to each stop's moment. Returns them appended to the
 * `firstStop` stops.
 */
export function* captionPlannedStops(
  { lookahead, phases }: LookaheadContext,
  firstStop: readonly NarrationStop[],
  planned: readonly (Scheduled | NarrationStop)[],
  recurring: LookaheadPhaseSteps['recurring'],
  untilMicros: Micros,
): InterruptibleTask<readonly NarrationStop[]> {
  let stops = firstStop;
  for (const each of planned) {
    yield;
    const lastMicros = stops.at(-1)?.atMicros ?? lookahead.fromMicros;
    const atMicros = Math.max(
      each.atMicros,
      lastMicros + MIN_STOP_GAP_MICROS,
      lookahead.world.nowMicros,
    );
    if (atMicros >= untilMicros) break;
    if (isOutdatedAt(each, atMicros)) continue;
    advanceTo(lookahead, atMicros);
    const stop =
      'one' in each
        ? describePhaseOccurrence(
            each.one,
            phases,
            clusterViewOfLookahead(lookahead, recurring),
            lookahead,
          )
        : rewordStopForPendingDiskWrites({ ...each, atMicros }, lookahead);
    if (stop !== null)
      stops = withStop(stops, stop, 'one' in each ? each.one.last.record.index : null);
  }
  return stops;
}
