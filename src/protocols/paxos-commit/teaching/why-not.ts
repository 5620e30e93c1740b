import {
  awaitQuorum,
  describeMissing,
  describeObstacles,
  explainClientWait,
  type NodeState,
  type QuorumMeter,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { explainRead } from '../../families/commit/reads.ts';
import { operationOf, requestOf } from '../../families/commit/transactions.ts';
import { leaderAfter } from '../algorithm/configuration.ts';
import { paxosCommitNode } from '../algorithm/paxos-commit.ts';
import type { Ballot, PendingTransaction, Server } from '../algorithm/server.ts';
import { shard } from '../algorithm/server.ts';

/** Returns a leader's progress towards a quorum of acceptors. */
export const meterOf = (
  { configuration, self }: Pick<Server, 'configuration' | 'self'>,
  ballot: Ballot,
): QuorumMeter => ({
  label: `${ballot.phase === 1 ? 'promises' : 'accepts'} for ${operationOf(ballot.transaction)}`,
  have: [...ballot.replies.keys()],
  needed:
    ballot.phase === 1 || self.rules['paxos-commit/majority-of-acceptors']
      ? configuration.quorum
      : 1,
  total: configuration.acceptors.length,
  of: configuration.acceptors,
});

const leaderWait = (server: Server, ballot: Ballot, around: Surroundings): Wait => {
  const { number, rms, transaction } = ballot;
  const { client } = requestOf(transaction);
  const register = server.registers.get(client);
  const silent = number === 0 ? rms.filter((rm) => !(rm in (register?.accepted ?? {}))) : [];
  return {
    ...explainClientWait(
      client,
      `Why has ${around.id} not decided ${operationOf(transaction)}?`,
      silent.length > 0
        ? `the acceptors wait for every vote before replying, and ${describeObstacles(silent, around)}`
        : describeMissing('it', meterOf(server, ballot), around),
    ),
    ...(silent.length > 0
      ? { statement: `for votes on ${operationOf(transaction)}`, peers: silent }
      : awaitQuorum('the acceptors', meterOf(server, ballot), around)),
  };
};

const managerWait = (
  { configuration }: Server,
  entry: PendingTransaction,
  around: Surroundings,
): Wait => {
  const { inquiries, isBlocked, isPrepared, transaction } = entry;
  const { client } = requestOf(transaction);
  const question = `Why does ${around.id} not know the outcome of ${operationOf(transaction)}?`;
  const others = configuration.acceptors.filter((each) => each !== around.id);
  const lock = isPrepared ? 'it keeps its locks while it waits' : '';
  if (isBlocked)
    return {
      ...explainClientWait(
        client,
        question,
        `a decision needs ${configuration.quorum} of ${configuration.acceptors.length} acceptors to be connected, and ${describeObstacles(others, around)}`,
        lock,
      ),
      statement: `for the outcome of ${operationOf(transaction)}`,
      peers: others,
    };
  const leader = leaderAfter(configuration, transaction, inquiries);
  if (leader === around.id)
    return {
      ...explainClientWait(
        client,
        question,
        'it has asked the acceptors, and waits for their answers',
        lock,
      ),
      statement: 'for the acceptors',
      peers: others,
    };
  const next = leaderAfter(configuration, transaction, inquiries + 1);
  return {
    ...explainClientWait(
      client,
      question,
      `it expects the decision from ${leader}, and ${describeObstacles([leader], around)}`,
      lock,
      around.reach(leader) === 'open'
        ? ''
        : `after the timeout it ${next === around.id ? 'starts its own ballot' : `asks ${next} to lead`}`,
    ),
    statement: `for the outcome of ${operationOf(transaction)}`,
    peers: [leader],
  };
};

/** Explains a leader's wait for acceptors or a resource manager's wait for the decision. */
export const whyNot = (state: NodeState, around: Surroundings): readonly Wait[] => {
  const server = paxosCommitNode.read(state);
  if (server === null) return [];
  const led = [...server.ballots.values()].filter((ballot) => ballot.deadlineMicros !== null);
  const open = [...server.open.values()].filter(
    ({ transaction }) => !led.some((ballot) => ballot.transaction === transaction),
  );
  return [
    ...explainRead(shard, paxosCommitNode.of, server, around),
    ...led.map((ballot) => leaderWait(server, ballot, around)),
    ...open.map((entry) => managerWait(server, entry, around)),
  ];
};
