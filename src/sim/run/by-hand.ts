import { type Micros, milliseconds } from '../data/time.ts';
import type { WorldView } from '../protocol/world-view.ts';
import { unlessRefused } from '../scenario/errors.ts';
import type { Intervention } from '../scenario/intervention.ts';
import { MAX_RUN_MICROS, type Scenario } from '../scenario/scenario.ts';
import type { InterventionRecord } from './record.ts';
import type { Run } from './run.ts';

/** Each move has a millisecond of its own, so that timestamps differ. */
const MOVE_GAP_MICROS = milliseconds(1);

/** A move ends after this many instants, because a client may be redirected forever. */
const MAX_INSTANTS = 1_000;

/** Returns the action that has stopped time before a position, or undefined if time runs there. */
export const findStandstill = (
  { interventions }: Pick<Run, 'interventions'>,
  eventCount: number,
): InterventionRecord | undefined => {
  const last = interventions.findLast(
    ({ entry: { intervention }, index }) =>
      index < eventCount && (intervention.kind === 'hold' || intervention.kind === 'release'),
  );
  return last && 'byHand' in last.entry.intervention ? last : undefined;
};

/** Whether an action only lets a message arrive or time pass, as they would by themselves. */
export const isPassage = ({ kind }: Intervention): boolean =>
  kind === 'deliverNow' || kind === 'deliverAll' || kind === 'awaitTimer';

/** Whether time stands still anywhere in a run. */
export const hasMovesByHand = ({ scenario }: Pick<Run, 'scenario'>): boolean =>
  scenario.script.some(({ intervention }) => 'byHand' in intervention);

/** Yields the times of all that happens without the user before a limit: disk writes, losses and messages that do not wait. */
export function* instantsOfMove(
  world: WorldView,
  limitMicros: Micros = MAX_RUN_MICROS,
): Generator<Micros, void> {
  for (let count = 0; count < MAX_INSTANTS; count++) {
    const nextMicros = world.nextEventMicros();
    if (nextMicros === null || nextMicros >= limitMicros) return;
    yield nextMicros;
  }
}

const nextActionMicros = ({ nowMicros, scenario }: Pick<Run, 'nowMicros' | 'scenario'>): Micros =>
  scenario.script.reduce(
    (first, { atMicros }) => (atMicros > nowMicros ? Math.min(first, atMicros) : first),
    MAX_RUN_MICROS,
  );

const moveEnds = new WeakMap<Scenario, Map<Micros, Micros>>();

/** Returns when the scripted action at a time comes to rest. That is the same time, unless it is a move by hand. */
export const findMoveEnd = (run: Run, atMicros: Micros): Micros => {
  const { scenario } = run;
  const known = moveEnds.get(scenario) ?? new Map<Micros, Micros>();
  moveEnds.set(scenario, known);
  if (!known.has(atMicros)) {
    const world = run.forkNow();
    // The run itself reports the error when it gets there.
    unlessRefused(() => {
      world.advanceTo(atMicros);
      const limitMicros = world.isByHand ? nextActionMicros(world) : 0;
      for (const micros of instantsOfMove(world, limitMicros)) world.advanceTo(micros);
    });
    known.set(atMicros, world.nowMicros);
  }
  return Math.max(atMicros, known.get(atMicros) ?? 0);
};

const advance = (run: Run, micros: Micros): void => {
  run.prolong(micros);
  run.advanceTo(micros);
};

/** By hand, runs what the last move has set off, up to the next scripted action. */
export const finishMove = (run: Run): void => {
  if (!run.world.isByHand) return;
  for (const micros of instantsOfMove(run.world, nextActionMicros(run))) advance(run, micros);
};

/** By hand, goes on to the instant of a new move, which comes before any scripted one. */
export const beginMove = (run: Run): void => {
  if (!run.world.isByHand) return;
  finishMove(run);
  advance(
    run,
    Math.max(run.nowMicros, Math.min(run.nowMicros + MOVE_GAP_MICROS, nextActionMicros(run) - 1)),
  );
};
