import { seconds } from '../../../kit/internal.ts';
import { haveSent, wasEver, writeChecks } from '../../families/agreement/claims.testing.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import type { Entry, Server } from '../algorithm/state.ts';

type Claim = ShownClaim<Server>;

const groupOf = ({ value }: Claim): string => String(value).split(' ')[0] ?? '';
const leads = (claim: Claim): boolean =>
  claim.each(({ rafts }) => rafts.get(groupOf(claim))?.role === 'leader');
const proposalsIn = (entries: readonly Entry[]) => entries.map(({ proposal }) => proposal);
const hasExecuted = ({ shards }: Server, group: string): boolean =>
  (shards.get(group)?.load ?? 0) > 0;
const sumTerms = ({ rafts }: Server): number =>
  [...rafts.values()].reduce((sum, { currentTerm }) => sum + currentTerm, 0);

/** Returns, for each group named, whether a replica will be following a running leader that hears its replies. */
const areLed = ({ later, run, running, value }: Claim): readonly boolean[] => {
  const future = running.map((id) => ({ id, rafts: later(id, seconds(2)).rafts }));
  return String(value)
    .split(',')
    .map((group) =>
      future.some(({ id, rafts }) => {
        const leader = rafts.get(group)?.leaderId ?? '';
        const isFollower = rafts.get(group)?.role === 'follower';
        return isFollower && running.includes(leader) && !run.world.isCut(id, leader);
      }),
    );
};

export const checks: ClaimChecks<Server> = {
  stops: {
    route: haveSent('forward'),
    'correct-route': ({ each, text }) =>
      each(
        ({ forwarded }) =>
          [...forwarded.values()].some(({ attempts }) => attempts > 1) ===
          text.endsWith('retries.'),
      ),
    append: leads,
    commit: (claim) => claim.each((server) => hasExecuted(server, groupOf(claim))),
    campaign: (claim) => haveSent<Server>('raft', ({ rafts }) => rafts.has(groupOf(claim)))(claim),
    elected: leads,
  },
  endings: {
    ...writeChecks<Server>(
      ({ rafts }) => [...rafts.values()].flatMap(({ log }) => proposalsIn(log.slice(0))),
      ({ rafts, shards }) =>
        [...rafts].flatMap(([group, { log }]) =>
          proposalsIn(log.slice(0, shards.get(group)?.applied)),
        ),
    ),
    available: (claim) => !areLed(claim).includes(false),
    stalled: (claim) => !areLed(claim).includes(true),
    unstable: ({ later, running, state }) =>
      running.some((id) => sumTerms(later(id, seconds(10))) > sumTerms(state(id)) + 1),
    independent(claim) {
      const [fast = '', slow = ''] = String(claim.value).split(',');
      return wasEver(
        claim,
        (server) =>
          hasExecuted(server, fast) && server.shards.has(slow) && !hasExecuted(server, slow),
      );
    },
  },
};
