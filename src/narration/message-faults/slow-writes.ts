import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { AnyEffect } from '../../sim/machine/effect.ts';
import { isSlowWrite } from '../../sim/protocol/slow-disks.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';

/** A slow disk write that delays messages to running nodes. */
export interface BlockingDiskWrite {
  readonly node: NodeId;
  readonly startMicros: Micros;
  readonly dueMicros: Micros;
  readonly recipients: readonly NodeId[];
  /** The requests that caused the write, or whose messages wait for it. */
  readonly requests: readonly (string | null)[];
  /** The event that completes the write, if the lookahead reaches it. */
  readonly done?: EventRecord;
}

/**
 * Lists the slow writes that end after a lookahead's action, and that delay a message. The lookahead's world must be at
 * its horizon.
 */
export const listBlockingDiskWrites = (
  { records, world }: Lookahead,
  eventAt: (index: number) => EventRecord | undefined,
): readonly BlockingDiskWrite[] => {
  const recipientsOf = (node: NodeId, held: readonly AnyEffect[]): readonly NodeId[] =>
    held
      .flatMap((effect) => {
        if (effect.kind === 'reply') return effect.request.client;
        return effect.kind === 'send' ? effect.to : [];
      })
      .filter((id) => world.nodeIds.includes(id))
      .filter((id) => !world.isCut(node, id) && world.node(id).status === 'up');
  const finished = records.flatMap((done): BlockingDiskWrite | [] => {
    const { atMicros: dueMicros, cause, effects, kind, node, operation, sent } = done;
    const startMicros = kind === 'diskDone' ? eventAt(cause)?.atMicros : undefined;
    if (node === null || startMicros === undefined || !isSlowWrite({ startMicros, dueMicros }))
      return [];
    const requests = [operation, ...sent.map((each) => each.operation)];
    return {
      node,
      startMicros,
      dueMicros,
      recipients: recipientsOf(node, effects),
      requests,
      done,
    };
  });
  const unfinished = world.nodeIds.flatMap((node) =>
    (world.node(node).slowWrites ?? []).map(({ cause, dueMicros, held, startMicros }) => ({
      node,
      startMicros,
      dueMicros,
      recipients: recipientsOf(node, held),
      requests: [eventAt(cause)?.operation ?? null],
    })),
  );
  return [...finished, ...unfinished].filter(({ recipients }) => recipients.length > 0);
};
