import {
  awaitQuorum,
  describeMissing,
  describeObstacles,
  explainClientWait,
  formatList,
  type NodeState,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { explainRead } from '../../families/commit/reads.ts';
import { operationOf, requestOf } from '../../families/commit/transactions.ts';
import { type PendingTransaction, quorumSizes, type Site, shard } from '../algorithm/state.ts';
import { threePhaseNode } from '../algorithm/three-phase-commit.ts';

/** Returns the sites of the current round. Crash-only termination skips earlier coordinators. */
export const sitesInRound = (
  { self }: Pick<Site, 'self'>,
  { round, sites, view }: PendingTransaction,
): readonly string[] =>
  self.parameters.termination === 'sites' && round?.phase !== 'inquiring' && view < sites.length
    ? sites.slice(view)
    : sites;

/** Returns the number of replies that the current round needs, including the site's own. */
export const repliesNeeded = ({ self }: Pick<Site, 'self'>, entry: PendingTransaction): number => {
  const { round, sites } = entry;
  if (round?.phase !== 'moving') return sitesInRound({ self }, entry).length;
  if (self.parameters.termination === 'sites') return round.states.size;
  const isByMajority = self.rules['three-phase-commit/majority'] !== false;
  return quorumSizes(sites.length, isByMajority)[round.target];
};

/** Returns the sites that have given the awaited reply, including this one. */
export const repliesReceived = ({ round }: PendingTransaction): readonly string[] => {
  if (round === null) return [];
  const { phase, states, target } = round;
  return [...states].flatMap(([site, state]) =>
    phase !== 'moving' || state === target ? [site] : [],
  );
};

const waitSubjects = {
  voting: 'it',
  asking: 'the termination protocol',
  moving: 'the decision',
  inquiring: 'recovery from total failure',
} as const;

const waitFor = (site: Site, entry: PendingTransaction, around: Surroundings): Wait => {
  const { hasRestarted, isBlocked, round, sites, state, transaction, view } = entry;
  const { client } = requestOf(transaction);
  const question = `Why has ${around.id} not decided ${operationOf(transaction)}?`;
  if (round !== null) {
    const have = repliesReceived(entry);
    const missing = describeMissing(
      waitSubjects[round.phase],
      { have, needed: repliesNeeded(site, entry), of: sitesInRound(site, entry) },
      around,
    );
    const hasCrashed = round.phase === 'inquiring';
    return {
      ...explainClientWait(
        client,
        question,
        missing,
        hasCrashed ? 'it restarted, so it may have missed the decision' : '',
      ),
      ...awaitQuorum(
        `replies about ${operationOf(transaction)}`,
        { have, needed: repliesNeeded(site, entry), of: sitesInRound(site, entry) },
        around,
      ),
    };
  }
  const others = sites.filter((each) => each !== around.id);
  if (isBlocked)
    return {
      ...explainClientWait(
        client,
        question,
        `it cannot form a commit or abort quorum among ${formatList(sites)}: ${describeObstacles(others, around)}`,
      ),
      statement: `for a quorum to decide ${operationOf(transaction)}`,
      peers: others,
    };
  const coordinator = sites[view % sites.length] ?? '';
  if (coordinator === around.id)
    return {
      ...explainClientWait(client, question, `it is ${state}, and will ask the others again`),
      statement: `to ask again about ${operationOf(transaction)}`,
      peers: others,
    };
  const next = sites[(view + 1) % sites.length];
  const afterwards = next === around.id ? 'it becomes the coordinator' : `it elects ${next}`;
  const decides = site.self.parameters.onSilence === 'alone' && !hasRestarted;
  return {
    ...explainClientWait(
      client,
      question,
      `it is ${state} and waits for ${coordinator}, and ${describeObstacles([coordinator], around)}`,
      around.reach(coordinator) === 'open'
        ? ''
        : `after the timeout ${decides ? 'it decides unilaterally' : afterwards}`,
    ),
    statement: `for the coordinator of ${operationOf(transaction)}`,
    peers: [coordinator],
  };
};

/** Explains a wait for replies or for the coordinator. */
export const whyNot = (state: NodeState, around: Surroundings): readonly Wait[] => {
  const site = threePhaseNode.read(state);
  if (site === null) return [];
  const waits = [...site.open.values()].map((entry) => ({
    ...waitFor(site, entry, around),
    towards: 'three-phase-commit/committed',
  }));
  return [...explainRead(shard, threePhaseNode.of, site, around), ...waits];
};
