import { seconds } from '../../../kit/internal.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { discardedCheck, spreadChecks } from '../stores/claims.testing.ts';
import type { VersionedStore } from './store.ts';

const hasLogged = ({ log }: VersionedStore, write: unknown): boolean =>
  [...log].some(({ key, value }) => `${key}=${value}` === write);

/** Checks that each named server has applied the write that is the claim's value. */
export const haveApplied = ({ each, value }: ShownClaim<VersionedStore>): boolean =>
  each((server) => hasLogged(server, value));

/** Checks that none of them has. */
export const haveNotApplied = ({ each, value }: ShownClaim<VersionedStore>): boolean =>
  each((server) => !hasLogged(server, value));

/** Builds the checks of the endings that causal stores share. */
export const causalChecks = <Server extends VersionedStore>(
  isReplica: (server: Server, key: string) => boolean,
): ClaimChecks<Server>['endings'] => ({
  ...spreadChecks<Server>(
    (server, key) => (isReplica(server, key) ? [server.store.get(key)?.value ?? null] : null),
    ({ log }, request) => [...log].some(({ id }) => id === request.id),
  ),
  discarded: discardedCheck<Server>(({ store }, request) =>
    [...store.values()].some(({ id }) => id === request.id),
  ),
  // An equal write may have been applied already, so one of those requested must still be missing.
  'held-back': ({ each, later, run, value }) =>
    each((_, id) => {
      const logged = [...later(id, seconds(1)).log].map((write) => write.id);
      return run.operations.some(
        ({ id: request, operation }) =>
          operation.kind === 'put' &&
          `${operation.key}=${operation.value}` === value &&
          !logged.includes(request),
      );
    }),
});
