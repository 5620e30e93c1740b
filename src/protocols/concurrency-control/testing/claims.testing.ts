import { seconds } from '../../../kit/internal.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { haveReceived } from '../../testing/message-checks.ts';
import type { Server } from '../algorithm/state.ts';

type Claim = ShownClaim<Server>;

const hasEnded =
  (outcome: string) =>
  ({ state, value }: Claim): boolean =>
    state('n1').ended.some(({ name, status }) => name === value && status === outcome);
const queued = ({ servers, state }: Claim): readonly unknown[] =>
  servers.flatMap((id) => state(id).queue.map(({ transaction }) => transaction.name));
const isSettled = ({ servers, state, value }: Claim): boolean =>
  state('n1').active.length === 0 &&
  `${value}`.split(' ').every((write) => {
    const [key, stored] = write.split('=');
    return servers.some(
      (id) => state(id).versions.findLast((each) => each.key === key)?.value === stored,
    );
  });

export const checks: ClaimChecks<Server> = {
  stops: {
    forward: ({ state, value }) =>
      state('n1').active.some(({ name, step }) => name === value && step !== null),
    read: haveReceived('read'),
    write: ({ each, value }) =>
      each(({ versions }) => versions.some(({ writer }) => writer?.name === value)),
    wait: (claim) => queued(claim).includes(claim.value),
    reject: ({ each, value }) =>
      each(({ report }) => report.victims.some(({ name }) => name === value)),
    commit: hasEnded('committed'),
    abort: hasEnded('aborted'),
    release: ({ each, value }) =>
      each(({ locks }) => locks.every(({ transaction }) => transaction.name !== value)),
  },
  endings: {
    committed: hasEnded('committed'),
    aborted: hasEnded('aborted'),
    written: (claim) => claim.request?.outcome === 'ok' && !hasEnded('aborted')(claim),
    read: ({ request, value }) =>
      request?.result?.kind === 'value' && request.result.value === value,
    unanswered: ({ request }) => request?.outcome === 'open' || request?.outcome === 'unknown',
    'no-manager': ({ running }) => !running.includes('n1'),
    deadlocked: (claim) => queued(claim).length > 1,
    waiting: (claim) => queued(claim).includes(claim.value),
    resending: ({ later }) => later('n1', seconds(2)).isRetrying,
    open: ({ state, value }) => state('n1').active.length === `${value}`.split(',').length,
    idle: isSettled,
    prevented: (claim) =>
      hasEnded('committed')({ ...claim, value: 'T1' }) &&
      claim.run.operations.some(
        ({ client, result }) =>
          client === 'c2' && result?.kind === 'value' && result.value === claim.value,
      ),
    anomaly: isSettled,
    detected: ({ run }) => run.operations.some(({ reason }) => reason?.includes('cycle')),
  },
};
