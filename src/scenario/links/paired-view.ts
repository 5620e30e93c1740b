/*
 * How a link shows two runs, as further parameters of its hash:
 *
 *     #/raft/b/2/PAYLOAD?t=3.7&view=paired&steps=main&then=2.75&at=2.732,2.224
 */

import type { Micros } from '../../sim/data/time.ts';
import { formatSeconds, parseSeconds } from './seconds.ts';

/** The steps of two runs, and the one that is shown. */
export interface PairedView {
  /** Absent from links made before 1.5, which show every step and wait for Next. */
  readonly detail?: 'main' | 'all' | undefined;
  /** The actions from this time on are a last step, after the violation. */
  readonly sequelMicros?: Micros | undefined;
  /** Each run's time at the step shown. */
  readonly shownMicros?: readonly Micros[] | undefined;
}

/** Reads the view in a hash. A damaged part has its default. */
export const readPairedView = (hash: string): PairedView => {
  const query = new URLSearchParams(hash.split('?')[1]);
  const times = (query.get('at') ?? '').split(',').flatMap((text) => parseSeconds(text) ?? []);
  return {
    detail: (['main', 'all'] as const).find((each) => each === query.get('steps')),
    sequelMicros: parseSeconds(query.get('then') ?? '') ?? undefined,
    shownMicros: times.length === 2 ? times : undefined,
  };
};

/** Returns the parameters of a view. */
export const formatPairedView = ({ detail, sequelMicros, shownMicros }: PairedView): string =>
  [
    'view=paired',
    detail && `steps=${detail}`,
    sequelMicros && `then=${formatSeconds(sequelMicros)}`,
    shownMicros && `at=${shownMicros.map(formatSeconds)}`,
  ]
    .filter(Boolean)
    .join('&');
