/**
 * Arranges runs in which a failed leader's successor is elected in each region. Chance or a server's name decides an
 * election, so a design must expect the next leader anywhere.
 */

import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { currentLeader } from '../cluster/leader.ts';
import { selectNonEquivalentServers } from './contacts.ts';
import type { RegionOrServerFailure } from './failure.ts';
import {
  advanceRunBy,
  dropMessagesBetween,
  type FailureTrialSetup,
  injectFailure,
  isClientIdle,
  longestRoundTrip,
  nextUniqueWrite,
  roundTripBetween,
  sendClientRequest,
  startTrialRun,
  stepUntil,
} from './trial-setup.ts';

/**
 * The most attempts to get one server elected. Each heartbeat draws new random timeouts, so each later time of failure
 * is a new chance.
 */
const MAX_ATTEMPTS = 16;

/** A time that is longer than the disk writes of a leader and a follower together. */
const DISK_MICROS = 3_000;

interface Election {
  readonly trialSetup: FailureTrialSetup;
  readonly failure: RegionOrServerFailure;
  readonly leader: NodeId;
  readonly survivors: readonly NodeId[];
  /** A client on the survivors' side. */
  readonly client: NodeId;
}

const awaitLeader = ({ trialSetup, survivors }: Election, run: Run): NodeId | undefined => {
  stepUntil(run, trialSetup.patienceMicros, () => currentLeader(run, survivors) !== null);
  return currentLeader(run, survivors)?.id;
};

/**
 * Returns a run in which `node` times out shortly before its rivals, when they no longer trust the old leader. Returns
 * null if no election would follow.
 */
const timeOutFirst = (
  { trialSetup, failure, survivors }: Election,
  node: NodeId,
  attempt: number,
): Run | null => {
  const run = startTrialRun(trialSetup, Math.round((attempt * trialSetup.stepMicros) / 4));
  const timer = trialSetup.protocol.ringTimer;
  const dueMicrosOf = (id: NodeId): Micros =>
    run.world.node(id).timers.find(({ name }) => name === timer)?.firesAtMicros ?? Infinity;
  const tripMicros = longestRoundTrip(trialSetup.setup, trialSetup.servers);
  injectFailure(trialSetup, run, failure);
  // Let the leader's last heartbeats arrive first.
  advanceRunBy(run, Math.ceil(tripMicros / 2));
  if (timer === null || dueMicrosOf(node) === Infinity) return null;
  // Every second attempt gives a longer head start, because a pre-vote takes one more round trip.
  const leadMicros = Math.round((attempt % 2 === 0 ? 0.6 : 1.6) * tripMicros);
  const atMicros = Math.min(...survivors.filter((id) => id !== node).map(dueMicrosOf)) - leadMicros;
  if (dueMicrosOf(node) <= atMicros) return run;
  run.advanceTo(Math.max(run.nowMicros, atMicros));
  run.intervene({ kind: 'fireTimer', node, timer });
  advanceRunBy(run, 1);
  // Reject a server that took over without votes, since firing its timer would have bypassed the protocol's fixed order
  // of succession.
  return currentLeader(run, survivors) === null ? run : null;
};

/** Returns a run in which the leader's last write reaches only `node`, which then has the longest log. */
const getAhead = (
  { client, trialSetup, failure, leader, survivors }: Election,
  node: NodeId,
): Run => {
  const {
    keys: [key = ''],
    setup,
  } = trialSetup;
  const run = startTrialRun(trialSetup);
  dropMessagesBetween(
    run,
    failure.servers,
    survivors.filter((id) => id !== node),
  );
  sendClientRequest(run, client, nextUniqueWrite(run, key), leader);
  advanceRunBy(
    run,
    DISK_MICROS +
      Math.ceil(
        roundTripBetween(setup, client, leader) / 2 + 0.75 * roundTripBetween(setup, leader, node),
      ),
  );
  injectFailure(trialSetup, run, failure);
  return run;
};

/**
 * Like `getAhead`, but all survivors then time out together, so that no quorum decides before it hears of the longest
 * log.
 */
const voteTogether = (election: Election, node: NodeId): Run => {
  const run = getAhead(election, node);
  for (const id of election.survivors) {
    const timer = run.world.node(id).timers.find(({ name }) => name === run.protocol.ringTimer);
    if (timer) run.intervene({ kind: 'fireTimer', node: id, timer: timer.name });
  }
  return run;
};

/** The tactics for the first attempts, simplest first. All later attempts use `timeOutFirst`. */
const TACTICS = [timeOutFirst, timeOutFirst, getAhead, voteTogether];

const elect = (election: Election, node: NodeId): Run | null => {
  const { client, trialSetup, survivors } = election;
  const hasWon = (run: Run): boolean => {
    if (awaitLeader(election, run) !== node) return false;
    advanceRunBy(run, trialSetup.stepMicros);
    return (
      stepUntil(run, trialSetup.patienceMicros, () => isClientIdle(run, client)) &&
      currentLeader(run, survivors)?.id === node
    );
  };
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const run = (TACTICS[attempt] ?? timeOutFirst)(election, node, attempt);
    if (run === null || hasWon(run)) return run;
  }
  return null;
};

/**
 * Returns a run for each region in which the leader's successor can be elected. Each run is positioned after the
 * election.
 */
export const listSuccessorElectionRuns = (
  trialSetup: FailureTrialSetup,
  failure: RegionOrServerFailure,
): readonly Run[] => {
  const { clients, leader, protocol, servers } = trialSetup;
  const client = clients.find((id) => !failure.clients.includes(id));
  const survivors = servers.filter((id) => !failure.servers.includes(id));
  if (!protocol.loadElection || !client || !leader) return [];
  if (
    survivors.includes(leader) ||
    selectNonEquivalentServers(trialSetup, survivors, []).length < 2
  )
    return [];
  const election = { client, trialSetup, failure, leader, survivors };
  const run = startTrialRun(trialSetup);
  injectFailure(trialSetup, run, failure);
  const usual = awaitLeader(election, run);
  if (usual === undefined) return [];
  // Include the usual winner's region too, because a client's requests can change who wins.
  return selectNonEquivalentServers(trialSetup, [usual, ...survivors], []).flatMap(
    (node) => elect(election, node) ?? [],
  );
};
