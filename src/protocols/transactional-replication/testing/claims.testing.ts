import { operationIdOf, seconds } from '../../../kit/internal.ts';
import { haveReplied, readChecks } from '../../families/stores/claims.testing.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { haveSent } from '../../testing/message-checks.ts';
import { databaseNode } from '../algorithm/node.ts';
import type { Server } from '../algorithm/state.ts';

type Claim = ShownClaim<Server>;

const haveReleased = ({ each, value }: Claim): boolean =>
  each(({ locks }) => locks.every(({ owner }) => operationIdOf(owner.request) !== value));
const holdLocks = ({ each }: Claim): boolean => each(({ locks }) => locks.length > 0);
const countValues = ({ running, state }: Claim, key: string): number =>
  new Set(running.map((id) => state(id).copies.get(key)?.value)).size;
const wasWritten = ({ run, servers, value }: Claim): boolean =>
  [...run.records.between(0, run.eventCount)].some(
    ({ after, node }) =>
      after &&
      servers.includes(node ?? '') &&
      [...databaseNode.of(after).copies.values()].some(({ writer }) =>
        writer.endsWith(`.${value}`),
      ),
  );

export const checks: ClaimChecks<Server> = {
  stops: {
    read: (claim) =>
      holdLocks(claim) || haveReplied()(claim) || claim.each(({ active }) => active.size > 0),
    lock: haveSent('lock'),
    conflict: holdLocks,
    die: haveReplied('refused'),
    prepare: haveSent('prepare'),
    'vote-yes': haveSent('yes'),
    commit: wasWritten,
    'time-out': haveReplied(),
    'skip-copies': ({ each }) =>
      each(({ self }) => self.rules['transactional-replication/write-all'] === false),
    abort: haveReleased,
    'drop-locks': haveReleased,
  },
  endings: {
    ...readChecks,
    committed: (claim) => wasWritten(claim) && haveReleased(claim),
    aborted: (claim) => !wasWritten(claim),
    undecided: (claim) => !wasWritten(claim),
    blocked: ({ each, later }) => each((_, id) => later(id, seconds(1)).prepared.size > 0),
    locked: holdLocks,
    differ: (claim) => countValues(claim, String(claim.value)) > 1,
    agree: (claim) =>
      claim.running.every((id) =>
        [...claim.state(id).copies.keys()].every((key) => countValues(claim, key) === 1),
      ),
  },
};
