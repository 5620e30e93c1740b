import { seconds } from '../../../kit/internal.ts';
import {
  haveSent,
  leaderChecks,
  wasEver,
  writeChecks,
} from '../../families/agreement/claims.testing.ts';
import { readChecks } from '../../families/stores/claims.testing.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import type { Server } from '../algorithm/state.ts';

const hasLength = ({ history }: Server, length: number): boolean => history.length >= length;
const wasEstablished = (claim: ShownClaim<Server>): boolean =>
  wasEver(
    claim,
    ({ currentEpoch, phase, role, self }) =>
      claim.nodes.includes(self.id) &&
      role === 'leading' &&
      phase === 'broadcast' &&
      currentEpoch === claim.value,
  );

export const checks: ClaimChecks<Server> = {
  stops: {
    'suspect-leader': haveSent('notification'),
    'lose-quorum': haveSent<Server>('notification', ({ role }) => role !== 'leading'),
    'find-leader': haveSent('cepoch'),
    'propose-epoch': ({ each, value }) =>
      each(({ acceptedEpoch, promisedTo }, id) => acceptedEpoch === value && promisedTo === id),
    'select-history': ({ each, value }) => each(({ currentEpoch }) => currentEpoch === value),
    truncated: ({ each, received }) =>
      each((_, id) =>
        received(id, 'newLeader').some(
          ({ message }) => 'truncates' in message && message.truncates === true,
        ),
      ),
    'caught-up': haveSent<Server>('ackLeader', (server) => hasLength(server, 1)),
    elected: wasEstablished,
    forward: haveSent('forward'),
    propose: ({ each, value }) =>
      each((server) => server.role === 'leading' && hasLength(server, Number(value))),
    acknowledge: haveSent('ack', hasLength),
    commit: ({ each, value }) => each(({ delivered }) => delivered >= Number(value)),
    'serve-read': ({ each, received }) =>
      each(({ phase }, id) => phase === 'broadcast' && received(id, 'request').length > 0),
  },
  endings: {
    'local-read': ({ text, value }) => text.includes(value === 'tea' ? 'was fresh' : 'was stale'),
    'synced-read': ({ received, servers }) => servers.some((id) => received(id, 'sync').length > 0),
    ...writeChecks<Server>(
      ({ history }) => history.slice(0),
      ({ delivered, history }) => history.slice(0, delivered),
    ),
    ...leaderChecks<Server>(
      ({ phase, role }) => role === 'leading' && phase === 'broadcast',
      ({ currentEpoch }) => currentEpoch,
      ({ delivered }) => delivered,
    ),
    joining: ({ each }) => each(({ phase }) => phase !== 'broadcast'),
    looking: ({ each, later }) => each((_, id) => later(id, seconds(2)).phase !== 'broadcast'),
    synchronised: wasEstablished,
    fresh: ({ run: { operations }, value }) =>
      operations.some(({ result }) => result?.kind === 'value' && result.value === value),
    ...readChecks,
  },
};
