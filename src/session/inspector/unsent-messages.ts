import type { AnyEffect } from '../../sim/machine/effect.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { MAX_EVENTS_SEARCHED_BACK } from './find-step.ts';

const isSentAs = (effect: AnyEffect, { message, to }: MessageInFlight): boolean =>
  effect.kind === 'send'
    ? effect.to === to && effect.message.type === message.type
    : effect.kind === 'reply' && effect.request.client === to;

/** Returns the sends and replies of a step that still wait for its server's disk. */
export const unsentEffectsOf = (
  { eventCount, records, world }: Run,
  { effects, index, node }: EventRecord,
): readonly AnyEffect[] => {
  if (
    node === null ||
    world.node(node).pendingWrites === 0 ||
    eventCount - index > MAX_EVENTS_SEARCHED_BACK
  )
    return [];
  const sent = [...records.between(index, eventCount)].flatMap((record) =>
    record.node === node ? record.sent : [],
  );
  return effects.filter(
    (effect) =>
      (effect.kind === 'send' || effect.kind === 'reply') &&
      !sent.some((message) => isSentAs(effect, message)),
  );
};
