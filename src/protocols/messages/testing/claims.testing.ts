import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { haveSent } from '../../testing/message-checks.ts';
import type { Server } from '../algorithm/process.ts';

const showsClock = ({ each, text }: ShownClaim<Server>): boolean =>
  each(({ latest }) => text.includes(`[${latest.vector}]`));

export const checks: ClaimChecks<Server> = {
  stops: { local: showsClock, send: haveSent('message'), receive: showsClock },
  endings: {
    reset: ({ each, run }) => each((_, id) => run.world.node(id).incarnation > 0),
    clocks: ({ running, servers, state }) =>
      running.every((owner) => {
        const countAt = (id: string): number =>
          state(id).latest.vector[servers.indexOf(owner)] ?? 0;
        return running.every((id) => countAt(id) <= countAt(owner));
      }),
    ordered: ({ state, text }) =>
      text.includes('a happened before') && state('n3').latest.vector.every((count) => count > 0),
  },
};
