import { isServerId } from '../data/identifiers.ts';
import type { EventRecord } from '../run/record.ts';
import { describeClient } from './client.ts';
import type { Skip } from './placed.ts';

/**
 * Returns the servers that a placed client skipped in an event, for the first time in its operation. Asking any of
 * them would have cost it a timeout. The operation is the one that is open after the event.
 */
export const skipsIn = ({ after, before, node }: EventRecord): readonly Skip[] => {
  if (node === null || isServerId(node) || after === null) return [];
  const [old, open] = [before && describeClient(before).open, describeClient(after).open];
  const known = old?.request.sequence === open?.request.sequence ? old?.skips : undefined;
  return open?.skips?.slice(known?.length) ?? [];
};
