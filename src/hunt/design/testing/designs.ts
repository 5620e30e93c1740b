import { freePlayOf } from '../../../protocols/free-play.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { invariant } from '../../../sim/scenario/errors.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';

/** A changed algorithm whose fate is known. */
export interface KnownAlgorithmChange {
  readonly name: string;
  readonly protocol: string;
  readonly changes: Readonly<Record<string, string>>;
}

const design = (
  protocol: string,
  name: string,
  changes: KnownAlgorithmChange['changes'],
): KnownAlgorithmChange => ({
  name,
  protocol,
  changes,
});

/** It is safe with an odd number of acceptors. */
export const HALF_QUORUMS = design('paxos', 'half of the acceptors are a quorum', {
  'enough-promises': '|promises| >= acceptors / 2',
  'enough-acceptances': '|acceptedBy[n, v]| >= acceptors / 2',
});

/** Designs that can violate a requirement. */
export const UNSAFE_DESIGNS: readonly KnownAlgorithmChange[] = [
  design('paxos', 'a proposer adopts the first reported value', { 'better-report': 'false' }),
  design('paxos', 'a restart raises the accepted ballot to the promise', {
    'restart-accepted': '(promised, accepted.value)',
  }),
  HALF_QUORUMS,
  design('paxos', 'three acceptances suffice at any size', {
    'enough-acceptances': 'acceptances >= 3',
  }),
  design('paxos', 'accepting does not raise the promise', { 'promise-on-accept': 'promised' }),
  design('raft', 'the leader commits alone', { 'enough-copies': '|copies| >= 1' }),
  design('raft', 'an acknowledgement covers the whole log', { 'recorded-match': 'last index' }),
  design('raft', 'a heartbeat clears the vote', { 'newer-leader': 'term >= currentTerm' }),
  design('raft', 'voters ignore the log', { 'outdated-log': 'false' }),
  design('two-phase-commit', 'a prepared participant aborts on a restart', {
    'restart-in-doubt': 'abort',
  }),
  design('raft', 'a restart forgets the vote', { 'restart-vote': 'none' }),
  design('raft', 'the leader commits entries of earlier terms', { 'old-entry': 'false' }),
  design('abd', 'one copy completes a write', { 'enough-acks': '|replies| >= 1' }),
];

/** Safe designs that stop answering where the original does not. */
export const STUCK_DESIGNS: readonly KnownAlgorithmChange[] = [
  design('raft', 'voters demand a longer log', {
    'outdated-log': '(lastLogTerm, lastLogIndex) <= last',
  }),
  design('raft', 'a follower that missed the election keeps its term', {
    'newer-leader': 'term > currentTerm and role != follower',
  }),
  design('raft', 'a commit needs every server', { 'enough-copies': '|copies| = servers' }),
  design('raft', 'committing stops at an entry of an earlier term', {
    'old-entry': 'log[commitIndex + 1].term != currentTerm',
  }),
];

/** Designs that are safe and tolerate as many crashes as the original. */
export const HARMLESS_DESIGNS: readonly KnownAlgorithmChange[] = [
  design('paxos', 'half of the acceptors suffice in phase 1', {
    'enough-promises': '|promises| >= acceptors / 2',
  }),
  design('paxos', 'an acceptor answers every PREPARE', {
    'low-prepare': 'false',
    'promise-on-prepare': 'max(n, promised)',
  }),
  design('raft', 'half of the servers suffice for a commit', {
    'enough-copies': '|copies| >= servers / 2',
  }),
  design('two-phase-commit', 'a peer that has not voted says that it is in doubt', {
    'reply-before-voting': 'IN DOUBT(T)',
  }),
];

/** Safe designs whose quorums intersect without being majorities, which breaks lemmas and costs availability. */
export const FLEXIBLE_DESIGNS: readonly KnownAlgorithmChange[] = [
  design('paxos', 'two acceptances follow promises from all but one', {
    'enough-promises': '|promises| >= acceptors - 1',
    'enough-acceptances': '|acceptedBy[n, v]| >= 2',
  }),
  design('raft', 'two copies follow votes from all but one', {
    'enough-votes': '|votes| >= servers - 1',
    'enough-copies': '|copies| >= 2',
  }),
  design('abd', 'a query asks every replica and a write reaches one', {
    'enough-values': '|replies| >= servers',
    'enough-acks': '|replies| >= 1',
  }),
];

/** Returns a design's protocol, and its free play with the changes. */
export const loadDesign = async ({
  changes,
  protocol: id,
}: Omit<KnownAlgorithmChange, 'name'>): Promise<{
  readonly protocol: Protocol;
  readonly scenario: Scenario;
}> => {
  const protocol = await loadProtocol(id);
  invariant(protocol, `There is no protocol ${id}.`);
  return { protocol, scenario: { ...freePlayOf(protocol).scenario, changes } };
};
