import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { ROUTER } from './network.ts';

const forward = (from: Socket, to: Socket, delayMillis: number): void => {
  // Timers of one length fire in order, so the bytes keep theirs.
  from.on('data', (bytes) => setTimeout(() => to.write(bytes), delayMillis));
  from.on('close', () => setTimeout(() => to.end(), delayMillis));
  from.on('error', () => {}); // "close" follows
};

/** Relays a port of the router to a host, with a round trip that depends on the caller. Not every kernel has netem. */
export const startRelay = async (
  port: number,
  target: { readonly host: string; readonly port: number },
  roundTripMillisFrom: (address: string) => number,
): Promise<void> => {
  const relay = createServer({ noDelay: true }, (caller) => {
    const callee = connect({ ...target, noDelay: true });
    const millis = roundTripMillisFrom(caller.remoteAddress ?? '');
    forward(caller, callee, Math.floor(millis / 2));
    forward(callee, caller, Math.ceil(millis / 2));
  });
  await once(relay.listen(port, ROUTER), 'listening');
};
