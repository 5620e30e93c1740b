import { Draws } from '../../sim/data/draws.ts';
import { isRequest } from '../../sim/machine/wire.ts';
import { isUserProtocol } from '../../sim/protocol/state-changes.ts';
import { type EventRecord, messageIdOf } from '../../sim/run/record.ts';
import type { RunContext } from './context.ts';

const MAX_COPIES = 8;

/** The longest delays of a copy, in message latencies: during its own request, during the next ones, or much later. */
const DELAY_LATENCIES = [0, 4, 20, 80];

/**
 * Returns an observer that duplicates some clients' requests, in a third of the runs of a user's protocol. The other moves
 * duplicate only servers' messages, but a first design most often fails by running a request twice.
 */
export const repeatRequests = ({
  faults,
  latencyMicros,
  protocol,
  scheduler,
  world,
}: RunContext): ((record: EventRecord) => void) => {
  // Its own stream leaves the other runs as they would be without it.
  const draws = new Draws(world.scenario.seed, 'repeated requests');
  const probability = draws.oneOf([0, 0, 0, 0, 0.2, 0.6]);
  let left = isUserProtocol(protocol) && faults.includes('duplication') ? MAX_COPIES : 0;
  return ({ sent }) => {
    for (const message of sent) {
      if (left === 0 || !isRequest(message.message) || message.lossReason !== null) continue;
      if (!draws.chance(probability)) continue;
      left -= 1;
      const latencies = faults.includes('delay') ? draws.oneOf(DELAY_LATENCIES) : 0;
      const byMicros = draws.below(latencies * latencyMicros + 1);
      scheduler.after(0, () => {
        scheduler.apply({ kind: 'duplicate', message: messageIdOf(message) });
        const copy = messageIdOf({ ...message, copy: 1 });
        if (byMicros > 0) scheduler.apply({ kind: 'delay', message: copy, byMicros });
      });
    }
  };
};
