import { type NodeId, type RequestId, seconds } from '../../../kit/internal.ts';
import type { Truth } from '../../testing/check-sentence.ts';
import { type ClaimChecks, runningWhere, type ShownClaim } from '../../testing/claim-checks.ts';

type Check<Server> = (claim: ShownClaim<Server>) => boolean;

/** Returns whether a correct server has ever been in a state that passes a test. */
export const wasEver = <Server>(
  { run, servers }: ShownClaim<Server>,
  test: (server: Server) => boolean,
): boolean => {
  const correct = servers.filter((id) => run.world.node(id).behaviour === null);
  return [...run.records.between(0, run.eventCount)].some(
    ({ after, node }) =>
      after !== null && correct.includes(node ?? '') && test(after.context as Server),
  );
};

/** Checks that each correct server named has sent a type of message, and that its state fits the claim's value. */
export const haveSent =
  <Server>(
    type: string,
    fits: (server: Server, value: number) => boolean = () => true,
  ): Check<Server> =>
  ({ each, run, sent, value }) =>
    each(
      (server, id) =>
        run.world.node(id).behaviour !== null || (sent(id, type) && fits(server, Number(value))),
    );

/** Checks that each server named is connected to fewer correct servers than the claim's value. */
export const reachTooFew = <Server>({
  each,
  run: { world },
  running,
  value,
}: ShownClaim<Server>): boolean =>
  each(
    (_, id) =>
      running.filter(
        (peer) =>
          world.node(peer).behaviour === null && !world.isCut(id, peer) && !world.isCut(peer, id),
      ).length < Number(value),
  );

type Requests<Server> = (
  server: Server,
) => readonly ({ readonly request: RequestId | null } | null | undefined)[];

const has =
  <Server>(list: Requests<Server>, { value }: ShownClaim<Server>) =>
  (server: Server): boolean =>
    list(server).some((each) => `${each?.request?.client}#${each?.request?.sequence}` === value);

/** Returns the servers that are not Byzantine. */
export const correctAmong = (
  ids: readonly NodeId[],
  { run }: ShownClaim<unknown>,
): readonly NodeId[] => ids.filter((id) => run.world.node(id).behaviour === null);

/** Returns the facts of a write's fate, from the same arguments as `writeChecks`. */
export const writeFacts = <Server>(
  stored: Requests<Server>,
  executed: Requests<Server>,
): Record<'committed' | 'uncommitted', (claim: ShownClaim<Server>) => Truth> => ({
  committed(claim) {
    const nodes = correctAmong(runningWhere(claim, has(executed, claim)), claim);
    return {
      mayState: { nodes, count: nodes.length },
      saysIf: { 'the outcome': claim.request?.outcome !== 'ok' },
    };
  },
  uncommitted: (claim) => ({
    states: {
      nodes: correctAmong(claim.servers, claim).filter((id) => has(stored, claim)(claim.state(id))),
    },
  }),
});

/** Returns the checks of a write's fate, given the requests that a server stores and those that it has executed. */
export const writeChecks = <Server>(
  stored: Requests<Server>,
  executed: Requests<Server>,
): Record<'committed' | 'uncommitted' | 'discarded' | 'lost', Check<Server>> => {
  const wasExecuted: Check<Server> = (claim) => wasEver(claim, has(executed, claim));
  const isGone: Check<Server> = (claim) => !claim.servers.map(claim.state).some(has(stored, claim));
  return {
    committed: (claim) =>
      wasExecuted(claim) && claim.nodes.map(claim.state).every(has(executed, claim)),
    uncommitted: (claim) => !wasExecuted(claim) && claim.each(has(stored, claim)),
    discarded: (claim) => !wasExecuted(claim) && isGone(claim) && claim.request?.outcome !== 'ok',
    lost: (claim) => wasExecuted(claim) && isGone(claim),
  };
};

/** Returns the checks of claims about leaders, which look at the run's future. */
export const leaderChecks = <Server>(
  isLeader: (server: Server) => boolean,
  epochOf: (server: Server) => number,
  committedOf: (server: Server) => number,
): ClaimChecks<Server>['endings'] => ({
  leader: ({ each, later, nodes: [id = ''], value }) =>
    each(isLeader) &&
    [later(id, seconds(2))].every((server) => isLeader(server) && epochOf(server) === value),
  'split-brain': ({ each }) => each(isLeader),
  'no-quorum': ({ each, later }) =>
    each(
      (server, id) =>
        isLeader(server) && committedOf(later(id, seconds(2))) === committedOf(server),
    ),
  'no-leader': ({ later, running }) => running.every((id) => !isLeader(later(id, seconds(2)))),
  disrupted: ({ later, running }) =>
    running.some((id) => epochOf(later(id, seconds(20))) > epochOf(later(id, 0))),
  unstable: ({ later, running }) =>
    running.some((id) => epochOf(later(id, seconds(20))) > epochOf(later(id, seconds(12)))),
});

/** Returns the facts of claims about leaders. `leads` returns the epoch that a server leads, or null. */
export const leaderFacts = <Server>(
  leads: (server: Server) => number | null,
  reachesQuorum: (claim: ShownClaim<Server>, id: NodeId) => boolean,
): Record<'leader' | 'no-quorum' | 'split-brain', (claim: ShownClaim<Server>) => Truth> => {
  const leaders = (claim: ShownClaim<Server>, hasQuorum: boolean): readonly NodeId[] =>
    runningWhere(
      claim,
      (server, id) => leads(server) !== null && reachesQuorum(claim, id) === hasQuorum,
    ).toSorted((a, b) => Number(leads(claim.state(b))) - Number(leads(claim.state(a))));
  return {
    leader(claim) {
      const [[leader = ''], stale] = [leaders(claim, true), leaders(claim, false)];
      return {
        states: {
          leader,
          epoch: leads(claim.state(leader)),
          stale: stale.length > 0 ? stale : null,
        },
      };
    },
    'no-quorum': (claim) => ({ states: { stale: leaders(claim, false) } }),
    'split-brain': (claim) => ({ states: { leaders: leaders(claim, true).slice(0, 2) } }),
  };
};
