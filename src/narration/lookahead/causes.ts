import type { EventRecord } from '../../sim/run/record.ts';
import type { Lookahead } from './lookahead.ts';

/** Lists an event and those that led to it since the action, latest first: senders, timers and disk writes. */
export const causalChainOf = (
  event: number,
  { fromEvent, records }: Lookahead,
): readonly EventRecord[] => {
  const chain: EventRecord[] = [];
  for (let record = records[event - fromEvent]; record; record = records[record.cause - fromEvent])
    chain.push(record);
  return chain;
};
