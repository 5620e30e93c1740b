import { seconds } from '../../../kit/internal.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { haveReceived, haveSent } from '../../testing/message-checks.ts';
import type { Server } from '../algorithm/state.ts';

const leadersOf = ({ running, state }: ShownClaim<Server>): string =>
  running.filter((id) => state(id).leader === id).join();

export const checks: ClaimChecks<Server> = {
  stops: {
    suspect: haveSent('election', 'candidate'),
    'no-winner': haveSent('election', 'candidate'),
    'send-election': haveSent('election'),
    withdraw: haveReceived('answer'),
    'send-own-id': haveSent('candidate'),
    'forward-id': haveSent('candidate'),
    'discard-lower-id': haveReceived('candidate'),
    bypassed: ({ each }) => each(({ hopsSent }) => hopsSent > 0),
    won: ({ each }) => each(({ leader }, id) => leader === id),
    displaced: ({ each }) => each(({ leader }, id) => leader !== id),
  },
  endings: {
    'not-started': ({ request, run }) =>
      [...run.records.between(0, run.eventCount)].every(
        ({ operation, sent }) =>
          operation !== request?.id || sent.every(({ message }) => message.type !== 'election'),
      ),
    leader: (claim) => leadersOf(claim) === claim.value,
    'split-brain': (claim) => leadersOf(claim) === claim.nodes.join(),
    leaderless: (claim) => leadersOf(claim) === '',
    disrupted: ({ run, scale }) => {
      const world = run.fork((run.interventions.at(-1)?.index ?? 0) + 1);
      let starts = 0;
      world.recordTo(({ kind, sent }) => {
        if (
          kind === 'timer' &&
          sent.some(({ message }) => ['election', 'candidate'].includes(message.type))
        )
          starts++;
      });
      world.advanceTo(run.nowMicros + scale * seconds(6));
      return starts > 1;
    },
    unstable: ({ run, scale }) => {
      const future = run.fork(run.eventCount);
      const types = new Set<string>();
      future.advanceTo(run.nowMicros + scale * seconds(8));
      future.recordTo(({ sent }) => {
        for (const { message } of sent) types.add(message.type);
      });
      future.advanceTo(run.nowMicros + scale * seconds(11));
      return types.has('election') || types.has('candidate');
    },
  },
};
