import type { Property } from '../../../kit/internal.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import { Tally } from '../../../sim/protocol/evidence.ts';
import type { Monitor, MonitorSetup, MonitorWatch } from '../../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import { Calm } from './calm.ts';

/** Something that a task promises by some time, and that has not happened yet. */
export interface TaskObligation {
  /** Infinite while faults make it impossible. */
  readonly dueMicros: Micros;
  readonly nodes: readonly NodeId[];
  /** A clause for the verdict while it is open. */
  readonly pending: string;
  /** The sentence if it is missed. */
  readonly missed: string;
}

/** Follows the obligations of one run. */
export interface ObligationWatch {
  /** Processes an event, and counts what it fulfils. Returns whether the obligations may have changed. */
  readonly observe: (record: EventRecord) => boolean;
  readonly open: () => readonly TaskObligation[];
}

/** Returns a monitor that is violated by the first obligation that is still open when it is due. */
export const deadlineMonitor = (
  property: Property,
  boundMicros: Micros,
  create: (calm: Calm, tally: Tally, setup: MonitorSetup) => ObligationWatch,
): Monitor => ({
  ...property,
  kind: 'always',
  isAboutTime: true,
  boundMicros: () => boundMicros,
  watch(setup) {
    let first: TaskObligation | undefined;
    const tally = new Tally(property.cases ?? { noun: 'request' }, (nowMicros) =>
      first !== undefined && first.dueMicros < nowMicros
        ? { atMicros: first.dueMicros, sentence: first.missed, assumption: null }
        : null,
    );
    const calm = new Calm(setup);
    const obligations = create(calm, tally, setup);
    const observe: MonitorWatch = (record) => {
      if (first !== undefined && first.dueMicros < record.atMicros)
        return { nodes: first.nodes, sentence: first.missed };
      const isDisturbed = calm.observe(record);
      if (!obligations.observe(record) && !isDisturbed) return null;
      first = undefined;
      for (const each of obligations.open())
        if (first === undefined || each.dueMicros < first.dueMicros) first = each;
      tally.setPending(record, first?.pending ?? null);
      return null;
    };
    return Object.assign(observe, { tally });
  },
});
