import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Instrument } from '../../sim/protocol/copies.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { StageViewModel } from '../stage-view.ts';

/** A clock as it is drawn. Angles are in degrees, clockwise from twelve. */
export interface ClockReading {
  readonly kind: 'clock';
  readonly handDegrees: number;
  /** Half the angle of the wedge that shows the clock's uncertainty. */
  readonly wedgeDegrees: number;
  readonly label: string;
}

/** A server's lock as it is drawn. It is `contested` while several servers believe that they hold it. */
export interface LockReading {
  readonly kind: 'lock';
  readonly state: 'waiting' | 'held' | 'contested';
}

/** What a server's clock or lock shows. `text` says the same in a sentence. */
export type ClockOrLockReading = (ClockReading | LockReading) & {
  readonly id: NodeId;
  readonly text: string;
};

/** A hand stops short of six o'clock, so that fast is always to the right and slow to the left. */
const MAX_DEGREES = 170;
/** The offset that turns a hand half as far as it can go. */
const HALFWAY_MICROS = 20_000;

const degreesOf = (micros: Micros): number =>
  Math.round((MAX_DEGREES * micros) / (Math.abs(micros) + HALFWAY_MICROS));

const formatSpan = (micros: Micros): string => {
  const millis = Math.round(Math.abs(micros) / 1_000);
  if (millis < 1_000) return `${millis} ms`;
  return millis < 100_000
    ? `${(millis / 1_000).toFixed(1)} s`
    : `${Math.round(millis / 60_000)} min`;
};

const clockReading = (
  id: NodeId,
  offsetMicros: Micros,
  uncertaintyMicros: Micros,
): ClockOrLockReading => {
  const isOnTime = Math.abs(offsetMicros) < 500;
  const label = isOnTime
    ? 'on time'
    : `${formatSpan(offsetMicros)} ${offsetMicros > 0 ? 'fast' : 'slow'}`;
  const bound =
    uncertaintyMicros > 0 ? `, with an uncertainty of ±${formatSpan(uncertaintyMicros)}` : '';
  return {
    kind: 'clock',
    id,
    label,
    handDegrees: degreesOf(offsetMicros),
    wedgeDegrees: degreesOf(uncertaintyMicros),
    text: `${id}’s clock is ${label}${bound}.`,
  };
};

const LOCK_TEXTS: Readonly<Record<LockReading['state'], string>> = {
  waiting: 'is waiting for the lock',
  held: 'believes that it holds the lock',
  contested: 'believes that it holds the lock, and so does another server',
};

const originOf = (instrument: Instrument | undefined): readonly Micros[] =>
  instrument?.kind === 'clock' && instrument.originMicros !== undefined
    ? [instrument.originMicros]
    : [];

/** Reads the clocks and locks of the servers that are not down. */
export const readClocksAndLocks = (
  world: WorldView,
  { summary: { servers } }: StageViewModel,
): readonly ClockOrLockReading[] => {
  const live = servers.flatMap(({ holdings: { instrument }, id, status }) =>
    instrument === undefined || status === 'down' ? [] : { id, instrument },
  );
  if (live.length === 0) return [];
  const [originMicros = 0] = servers.flatMap(({ holdings }) => originOf(holdings.instrument));
  const holders = live.filter(({ instrument }) => instrument.kind === 'lock' && instrument.isHeld);
  return live.map(({ id, instrument }) => {
    if (instrument.kind === 'clock') {
      const shownMicros = instrument.read(world.node(id).localMicros);
      return clockReading(
        id,
        shownMicros - originMicros - world.nowMicros,
        instrument.uncertaintyMicros,
      );
    }
    const held = holders.length > 1 ? 'contested' : 'held';
    const state = instrument.isHeld ? held : 'waiting';
    return { kind: 'lock', id, state, text: `${id} ${LOCK_TEXTS[state]}.` };
  });
};
