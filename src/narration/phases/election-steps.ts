/** Chooses the stops of an election that Play tells. */

import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Forecast } from '../forecast/forecast.ts';
import { notesWithIds } from '../forecast/notes.ts';
import type { ElectionSteps, Stop } from '../model/stop.ts';

/** A win within this many message delays of a step is its result. */
const DELAYS_TO_WIN = 14;
/** Steps within this many message delays of each other belong to one attempt, as those of rivals do. */
export const DELAYS_PER_ATTEMPT = 3;

/** A phase is told as soon as its last server has taken the step, while Next waits for the messages to leave. */
const atItsEvent = (stop: Stop, { notes }: Forecast): Stop => {
  const { atMicros, id, node } = stop.phase?.step ?? {};
  const note = notes.findLast(
    (each) => each.atMicros === atMicros && each.id === id && each.node === node,
  );
  return note ? { ...stop, atMicros: note.atMicros, event: note.record.index } : stop;
};

/**
 * Returns the steps among an episode's stops that lead to a leader, and those of the first attempt that fails. Returns
 * undefined if the protocol marks no phase as part of an election.
 */
export const findElection = (
  { stops: phases = {} }: Phases<never>,
  forecast: Forecast,
  stops: readonly Stop[],
): ElectionSteps | undefined => {
  const startNotes = Object.entries(phases).flatMap(([id, { election, notes = [id] }]) =>
    election === 'start' ? notes : [],
  );
  if (startNotes.length === 0) return undefined;
  const { log, notes, world } = forecast;
  const roleOf = (stop: Stop | undefined) => phases[stop?.phase?.id ?? '']?.election;
  const reaches = (one: NodeId | null, other: NodeId | null): boolean =>
    one === other || (one !== null && other !== null && !world.isCut(one, other));
  const winsNear = ({ node }: Stop): readonly Stop[] =>
    log.outcomes.filter((each) => each.kind === 'elected' && reaches(node, each.node));
  const winAfter = (step: Stop): Stop | undefined =>
    winsNear(step).find(
      ({ atMicros, event }) =>
        event >= step.event && atMicros <= step.atMicros + DELAYS_TO_WIN * log.delayMicros,
    );
  const change = log.outcomes.findLast(
    ({ event, kind }) => (kind === 'fault' || kind === 'repair') && event < forecast.fromEvent,
  );
  const lastWin = (step: Stop): number =>
    winsNear(step).findLast(({ event }) => event < step.event)?.event ?? -1;
  const notesUpTo = (step: Stop, ids: readonly string[]) =>
    notesWithIds(notes, ids).filter(
      ({ node, record }) => record.index <= step.event && reaches(node, step.node),
    );
  /** Whether an earlier attempt has already failed, and for a refusal, in the same way. */
  const isRepetition = (step: Stop): boolean => {
    const own = notesUpTo(
      step,
      roleOf(step) === 'refusal' ? [step.phase?.step.id ?? ''] : startNotes,
    );
    const fromEvent = Math.max(change?.event ?? 0, lastWin(step));
    const untilMicros = (own.at(-1)?.atMicros ?? 0) - DELAYS_PER_ATTEMPT * log.delayMicros;
    return own.some(({ atMicros, record }) => record.index > fromEvent && atMicros < untilMicros);
  };
  /** A vote that is cast after the win has decided nothing. */
  const isLate = (step: Stop): boolean =>
    lastWin(step) > (notesUpTo(step, startNotes).at(-1)?.record.index ?? Number.POSITIVE_INFINITY);
  const all = stops.map((stop) => atItsEvent(stop, forecast));
  const hasPrelude = Object.values(phases).some(({ election }) => election === 'prelude');
  /** Whether a start that is told comes next, after nothing but its preludes. */
  const startsNext = (index: number): boolean => {
    const next = all.findIndex(
      (each, at) => at > index && !each.retry && roleOf(each) !== 'prelude',
    );
    return roleOf(all[next]) === 'start' && isTold(next);
  };
  const isTold = (index: number): boolean => {
    const [stop, next] = [all[index], all[index + 1]];
    if (stop?.retry) return hasPrelude && startsNext(index);
    const role = roleOf(stop);
    if (stop === undefined || role === undefined) return false;
    if (role === 'prelude') return startsNext(index);
    if (role !== 'start') return !isLate(stop) && (!!winAfter(stop) || !isRepetition(stop));
    const isAnswered = roleOf(next) !== 'start' && isTold(index + 1);
    return isAnswered || winAfter(stop) !== undefined || !isRepetition(stop);
  };
  const steps = all.filter((_, index) => isTold(index));
  return {
    steps,
    beatsMicros: steps
      .flatMap((step) => [
        step.atMicros,
        // A refusal is read while its messages are still in flight.
        winAfter(step)?.atMicros ??
          step.atMicros + (roleOf(step) === 'refusal' ? log.delayMicros : 0),
      ])
      .sort((one, other) => one - other),
    startEvents: new Set(notesWithIds(notes, startNotes).map(({ record }) => record.index)),
  };
};
