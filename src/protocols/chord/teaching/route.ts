import { isSameRequest, type Protocol } from '../../../kit/internal.ts';
import { chordNode } from '../algorithm/node.ts';
import type { Message } from '../algorithm/state.ts';

/** Traces each client's latest lookup across the ring, hop by hop, up to a node that has no successor for it. */
export const route: NonNullable<Protocol['route']> = (events) => {
  const steps = events.flatMap((event) => {
    if (event.kind !== 'deliver' && event.kind !== 'lost') return [];
    const { from, to } = event.message;
    const message = event.message.message as Message; // narrowed by `type`
    if (message.type !== 'findSuccessor' && message.type !== 'found') return [];
    const { purpose, silent } = message.lookup;
    if (purpose.kind !== 'client') return [];
    const isLost = event.kind === 'lost';
    const isDeadEnd =
      !isLost &&
      message.type === 'findSuccessor' &&
      event.after !== null &&
      chordNode.of(event.after).successors.every((id) => silent.includes(id));
    return { from, to, message, request: purpose.request, isLost, isDeadEnd };
  });
  const latest = new Map(steps.map(({ request }) => [request.client, request]));
  return steps
    .filter(({ request }) => isSameRequest(request, latest.get(request.client) ?? request))
    .map(({ from, to, message, isLost, isDeadEnd }) => {
      const { key, path } = message.lookup;
      if (isLost) return { from, to, kind: 'lost', label: 'lost' };
      if (isDeadEnd) return { from, to, kind: 'request', label: `stuck at ${to}`, isDeadEnd };
      return message.type === 'found'
        ? { from, to, kind: 'reply', label: `key ${key} is at id ${message.successor}` }
        : { from, to, kind: 'request', label: `hop ${path.length}` };
    });
};
