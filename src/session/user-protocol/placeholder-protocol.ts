import { pick } from 'es-toolkit/object';
import { defineProtocol } from '../../kit/protocol/define-protocol.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ProtocolError } from '../../sim/scenario/errors.ts';

/**
 * The members that a stand-in keeps from the real protocol. They name it and make its scenarios valid, and none reads a
 * server's state.
 */
const KEPT = [
  'adminActions',
  'behaviours',
  'code',
  'id',
  'inputEvents',
  'membership',
  'modes',
  'nodeCounts',
  'operations',
  'parameters',
  'revision',
  'rules',
  'scenarios',
  'storyWords',
  'title',
] as const;

/**
 * Returns a stand-in for a protocol whose servers cannot start. Its servers are empty, and throw the original error at
 * once. Such code has no run, but its link must still open with the code and the actions, so that the user can correct
 * it.
 */
export const placeholderProtocolFor = (
  protocol: Protocol,
  { cause, node: failed }: ProtocolError,
): Protocol => ({
  ...defineProtocol<{ state: object; message: never; timer: 'start' }>({
    initialState: () => ({}),
    start: (node) => void (node.id === failed && node.setTimer('start', 0)),
    states: {
      starting: {
        start() {
          throw cause;
        },
      },
    },
  }),
  ...pick(protocol, KEPT),
});
