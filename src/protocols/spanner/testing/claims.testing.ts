import { ms, resultText, seconds } from '../../../kit/internal.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { haveReceived, haveSent } from '../../testing/message-checks.ts';
import type { Server } from '../algorithm/state.ts';

type Claim = ShownClaim<Server>;

const hasCommitted = ({ each, value }: Claim): boolean =>
  each(({ committed }) => [...committed].some(([, timestamp]) => timestamp === value));
const hasDropped = ({ each, value }: Claim): boolean =>
  each(
    ({ committed, transactions }) => !transactions.has(`${value}`) && !committed.has(`${value}`),
  );

export const checks: ClaimChecks<Server> = {
  stops: {
    'start-commit': ({ each, value }) =>
      each(
        ({ committed, transactions }) => transactions.has(`${value}`) || committed.has(`${value}`),
      ),
    prepare: haveSent('prepared'),
    decide: ({ each, value }) => each(({ committed }) => committed.has(`${value}`)),
    commit: ({ each, run, value }) =>
      each(
        ({ committed, self }, id) =>
          ms(committed.get(`${value}`) ?? Number.NaN) <
          run.world.node(id).localMicros - self.parameters.epsilon,
      ),
    'start-read': ({ each, value }) => each(({ lastRead }) => Number(lastRead) >= Number(value)),
    'snapshot-read': haveReceived('readAt', 'request'),
    'not-safe': ({ each, value }) =>
      each(({ prepared }) => prepared.some(({ timestamp }) => timestamp <= Number(value))),
    'lock-wait': ({ each }) => each(({ prepared, queue }) => prepared.length + queue.length > 0),
    wounded: hasDropped,
    timeout: hasDropped,
  },
  endings: {
    'presumed-abort': ({ later, running, state, value }) =>
      running.every(
        (id) =>
          state(id).prepared.every(({ attempt }) => attempt.name !== value) &&
          later(id, 1_000_000).prepared.every(({ attempt }) => attempt.name !== value),
      ),
    aborted: ({ request }) => request?.outcome === 'fail',
    undecided: ({ request }) => request?.outcome === 'open' || request?.outcome === 'unknown',
    committed: hasCommitted,
    waited: hasCommitted,
    delayed: hasCommitted,
    read: ({ request, text }) =>
      request?.result != null &&
      resultText(request.result)
        .split(', ')
        .every((value) => text.includes(`=${value.replace('nothing', 'none')}`)),
    stale: ({ servers, state, value }) =>
      servers.some((id) =>
        [...state(id).committed].some(([, timestamp]) => timestamp > Number(value)),
      ),
    blocked: ({ each, later }) => each((_, id) => later(id, seconds(2)).prepared.length > 0),
    'shard-down': ({ each, running }) => each((_, id) => !running.includes(id)),
    idle: ({ servers, state }) => servers.every((id) => state(id).prepared.length === 0),
  },
};
