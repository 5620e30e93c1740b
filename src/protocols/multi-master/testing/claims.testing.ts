import { type OperationRecord, operationIdOf } from '../../../kit/internal.ts';
import {
  discardedCheck,
  spreadChecks,
  statesDuring,
} from '../../families/stores/claims.testing.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { haveReceived, haveSent } from '../../testing/message-checks.ts';
import type { Server } from '../algorithm/multi-master.ts';
import { dominates } from '../algorithm/versions.ts';

const hasSeen = ({ items }: Server, request: OperationRecord, claim: ShownClaim<Server>): boolean =>
  statesDuring(claim, request)
    .flatMap((state) => [...state.items])
    .some(([key, { versions }]) =>
      versions.some(
        (version) =>
          operationIdOf(version.request) === request.id &&
          dominates(items.get(key)?.known ?? [], version.vector),
      ),
    );

/** Counts the writes of the claim's subject that a server stores. */
const countStored = ({ items }: Server, { value }: ShownClaim<Server>): number =>
  [...items].flatMap(([key, { versions }]) =>
    versions.filter((version) => String(value).split(' ').includes(`${key}=${version.value}`)),
  ).length;

export const checks: ClaimChecks<Server> = {
  stops: {
    accept: haveSent('update'),
    apply: haveReceived('update'),
    'resolve-conflict': (claim) =>
      claim.each((server) => countStored(server, claim) < 2) &&
      haveReceived('update', 'exchange')(claim),
    'keep-siblings': (claim) => claim.each((server) => countStored(server, claim) === 2),
    'catch-up': haveReceived('exchange'),
  },
  endings: {
    ...spreadChecks<Server>(
      ({ items }, key) => items.get(key)?.versions.map(({ value }) => value) ?? [],
      hasSeen,
    ),
    discarded: discardedCheck<Server>(({ items }, { id }) =>
      [...items.values()].some(({ versions }) =>
        versions.some(({ request }) => operationIdOf(request) === id),
      ),
    ),
  },
};
