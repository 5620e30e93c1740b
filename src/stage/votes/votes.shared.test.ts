import { expect, it } from 'vitest';
import { randomRun } from '../../protocols/testing/every-folder/folders.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { walkAtRandom, walkToolbar } from '../../session/testing/walks.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { voteRefusalOf } from './refusals.ts';
import { loadVoteDrawingModule } from './vote-code.ts';
import { type OpenElections, openElectionsOf } from './votes.ts';

export const appliesTo = (protocol: Protocol): boolean => protocol.loadElection !== undefined;

const MAX_EVENTS = 1_200;

const isOlder = (one, other): boolean => (one.epoch - other.epoch || one.index - other.index) < 0;
const primaryIn = (members: readonly string[], view: number) => members[view % members.length];

/**
 * Each election as the network sees it, without the protocols' notes.
 * - `counts`: whether a delivered reply belongs in the count of a candidate in this state. `then` is its state after that delivery.
 * - `grants`: the candidate that a sent message supports, if it is of the voter's present epoch.
 * - `announces`: whether a delivered message tells the voter the result.
 * - `refuses`: whether a message refuses a candidate.
 * - `isTrue`: for each reason, whether it holds of the refusing server's state and the request.
 */
const WIRE = {
  raft: {
    counts: (reply, { currentTerm, role }) =>
      reply.voteGranted &&
      (role === 'candidate'
        ? reply.type === 'requestVoteResponse' && reply.term === currentTerm
        : reply.type === 'preVoteResponse'),
    restartsCount: ({ timer }) => timer === 'electionTimeout',
    grants: ({ message, to }, voter) =>
      message.type === 'requestVoteResponse' &&
      message.voteGranted &&
      message.term === voter.currentTerm &&
      to,
    announces: ({ term, type }, voter) => type === 'appendEntries' && term === voter.currentTerm,
    refuses: ({ voteGranted }) => voteGranted === false,
    endsOf: ({ log }, request) => ({
      candidate: { epoch: request.lastLogTerm, index: request.lastLogIndex },
      own: {
        epoch: log.at(log.length - 1)?.term ?? log.startTerm ?? 0,
        index: log.length,
      },
    }),
    isTrue: {
      'already voted': ({ currentTerm, votedFor }, { candidateId, term }) =>
        term <= currentTerm && votedFor !== null && votedFor !== candidateId,
      'older term': ({ currentTerm }, { term }) => term < currentTerm,
      'has a leader': ({ heardAt, role }) => role === 'leader' || Number.isFinite(heardAt),
      'just restarted': ({ heardAt }) => heardAt === Number.POSITIVE_INFINITY,
      'lost its disk': ({ hasForgotten }) => hasForgotten,
    },
  },
  'primary-backup': {
    counts: (reply, { epoch, role }) =>
      reply.granted &&
      (role === 'candidate'
        ? reply.type === 'vote' && reply.epoch === epoch
        : reply.type === 'preVoteReply'),
    restartsCount: ({ timer }) => timer === 'failureTimeout',
    grants: ({ message, to }, voter) =>
      message.type === 'vote' && message.granted && message.epoch === voter.epoch && to,
    announces: ({ epoch, type }, voter) => type === 'heartbeat' && epoch === voter.epoch,
    refuses: ({ granted }) => granted === false,
    endsOf: ({ log }, request) => ({
      candidate: { epoch: request.lastEpoch, index: request.lastIndex },
      own: { epoch: log.epochAt(log.length), index: log.length },
    }),
    isTrue: {
      'stale epoch': ({ epoch }, request) => request.epoch <= epoch,
      'has a primary': ({ primaryHeardAtMicros, role }) =>
        role === 'primary' || primaryHeardAtMicros !== null,
    },
  },
  'multi-paxos': {
    counts: ({ ballot, type }, own) => type === 'promise' && ballot === own.ballot,
    grants: ({ message, to }, voter) =>
      message.type === 'promise' && message.ballot === voter.ballot && to,
    announces: ({ ballot, type }, voter) => type === 'ping' && ballot === voter.ballot,
    refuses: ({ type }) => type === 'preempted',
    isTrue: {
      'higher promise': ({ accepted, ballot }, request) =>
        request.ballot < Math.max(ballot, accepted.get(request.slot)?.ballot ?? 0),
    },
  },
  paxos: {
    counts: ({ number, type, value }, own) =>
      number === own.number &&
      (own.role === 'preparing'
        ? type === 'promise'
        : type === 'accepted' && value === own.proposal.value),
    grants: ({ message, to }, voter) =>
      message.type === 'promise' && message.number === voter.promised && to,
    announces: ({ number, type }, voter) => type === 'accept' && number === voter.promised,
    refuses: ({ type }) => type === 'refusal',
    isTrue: { undefined: ({ promised }, { number }) => number < promised },
  },
  zab: {
    counts: ({ round, type, vote }, own, then) =>
      type === 'notification' &&
      vote.leader === own.self.id &&
      [round, then.round].every((each) => each === own.round),
    grants: ({ message: { role, round, vote } }, voter) =>
      role === 'looking' && round === voter.round && vote.leader,
    announces: ({ role }) => role === 'leading',
  },
  'viewstamped-replication': {
    counts: ({ epoch, type, view }, own, then) =>
      type === 'doViewChange' &&
      epoch === own.configuration.epoch &&
      view === own.view &&
      then.role === 'viewChange',
    grants: ({ message, to }, voter) =>
      message.type === 'doViewChange' && message.view === voter.view && to,
    announces: ({ epoch, type, view }, voter) =>
      type === 'startView' && view === voter.view && epoch === voter.configuration.epoch,
  },
  pbft: {
    counts: ({ type, vote }, own) => type === 'viewChange' && vote.of.view === own.view,
    withdraws: ({ type, vote }, own) => type === 'viewChange' && vote.of.view > own.view,
    grants: ({ message: { type, vote } }, { group, view }) =>
      type === 'viewChange' && vote.of.view === view && primaryIn(group.replicas, view),
    announces: () => false,
  },
};

const sendsOf = ({ effects, kind }: EventRecord) =>
  kind === 'diskDone' ? [] : effects.filter((effect) => effect.kind === 'send');

/** Counts what the checks have seen, so that a test cannot pass by meeting no election. */
interface Seen {
  counts: number;
  votes: number;
  reasons: Set<string | undefined>;
}

const checkCounts = (
  run: Run,
  records,
  { candidates }: OpenElections,
  isHonest,
  seen: Seen,
): void => {
  const { counts, restartsCount, withdraws } = WIRE[run.protocol.id];
  for (const { quorum } of candidates) {
    const own = run.world.node(quorum.node).state.context;
    const steps = records.filter(({ node }) => node === quorum.node);
    const since = steps.findLastIndex((step) => step.kind === 'start' || restartsCount?.(step));
    const delivered = steps.slice(since).filter(({ kind }) => kind === 'deliver');
    const repliers = delivered
      .filter(({ after, message }) => counts(message.message, own, after.context))
      .map(({ message }) => message.from)
      .filter(
        (id) => !delivered.some(({ message: m }) => m.from === id && withdraws?.(m.message, own)),
      );
    for (const { have, of = repliers } of quorum.counts) {
      const others = (ids) => [...new Set(ids)].filter((id) => id !== quorum.node && isHonest(id));
      const expected = others(repliers).filter((id) => of.includes(id));
      expect(
        others(have).sort(),
        `${quorum.node}'s count after event ${records.length - 1}`,
      ).toEqual(expected.sort());
      seen.counts += expected.length;
    }
  }
};

const checkVotes = (
  run: Run,
  records,
  { candidates, supports }: OpenElections,
  isHonest,
  seen,
): void => {
  const { announces, grants } = WIRE[run.protocol.id];
  const record = records.at(-1);
  const about = `after event ${record.index}`;
  for (const { candidate, voter } of supports) {
    const state = run.world.node(voter).state.context;
    const steps = records.filter(({ node }) => node === voter);
    const granted = steps.flatMap(sendsOf).flatMap((sent) => grants(sent, state) || []);
    expect(granted.at(-1), `${voter}'s vote ${about}`).toBe(candidate);
    seen.votes++;
  }
  const { after, before, kind, message, node } = record;
  if (!after || !before || !run.world.nodeIds.includes(node) || !isHonest(node)) return;
  const shown = supports.find(({ voter }) => voter === node)?.candidate;
  if (kind === 'deliver' && announces(message.message, after.context))
    expect(shown, `${node} has learned the result ${about}`).toBeUndefined();
  // A repeated vote may follow the result, and a candidate shows its count instead.
  const [fresh] = sendsOf(record).flatMap((sent) => grants(sent, after.context) || []);
  const isRepeat = records
    .slice(0, -1)
    .some(
      (step) =>
        step.node === node && sendsOf(step).some((it) => grants(it, after.context) === fresh),
    );
  const isCandidate = candidates.some(({ quorum }) => quorum.node === node);
  if (fresh && fresh !== node && !isRepeat && !isCandidate && awaitsResult(run, record))
    expect(shown, `${node}'s new vote ${about}`).toBe(fresh);
};

/** A Paxos acceptor that knows the value, or a server that already follows the winner, has no open vote to show. */
const awaitsResult = ({ protocol }: Run, { after }: EventRecord): boolean => {
  const { chosen = null, leader = null, leaderId = null } = after.context;
  return !protocol.describeNode(after).leads && (chosen ?? leader ?? leaderId) === null;
};

/** Checks the reason on each refusal that an event sends. Replies leave in the order in which their steps asked. */
const checkRefusals = (run: Run, records, seen: Seen): void => {
  const { endsOf, isTrue, refuses } = WIRE[run.protocol.id];
  const record = records.at(-1);
  for (const sent of record.sent.filter(({ copy }) => copy === 0)) {
    const refusal = voteRefusalOf(run, sent);
    const about = `the reason of ${sent.from} in event ${record.index}`;
    if (!refuses?.(sent.message)) {
      expect(refusal, about).toBeNull();
      continue;
    }
    const start = records.findLastIndex(({ kind, node }) => kind === 'start' && node === sent.from);
    const own = records.slice(start).filter(({ node }) => node === sent.from);
    const isAlike = ({ message, to }) => to === sent.to && refuses(message);
    const earlier = own
      .flatMap((step) => step.sent)
      .filter((other) => other.copy === 0 && isAlike(other) && other.sequence < sent.sequence);
    const { before, message } = own.filter((step) => sendsOf(step).some(isAlike))[earlier.length];
    expect(refusal, about).not.toBeNull();
    seen.reasons.add(refusal.brief);
    if (refusal.brief === 'older log') {
      const ends = endsOf(before.context, message.message);
      expect(refusal.compared, about).toEqual(ends);
      expect(isOlder(ends.candidate, ends.own), about).toBe(true);
    } else expect(isTrue[refusal.brief](before.context, message.message), about).toBe(true);
  }
};

/** The entries that are emphasised are still the last of their logs. */
const checkCompared = ({ world }: Run, { refusals }: OpenElections): void => {
  for (const { candidateEnd, voter, voterEnd } of refusals) {
    expect(world.node(voter).state.context.log.length).toBe(voterEnd.index);
    expect(isOlder(candidateEnd, voterEnd)).toBe(true);
  }
};

/** Checks the marks after every event, and returns them by the number of events. */
const checkEveryEvent = (protocol: Protocol, scenario: Scenario, untilMicros: number, seen) => {
  const run = Run.start(protocol, scenario, { monitors: false });
  const builder = new StageViewModelBuilder();
  const marks = new Map<number, OpenElections>();
  const records = [...run.records.between(0, run.eventCount)];
  const traitors = new Set<string>();
  while (records.length < MAX_EVENTS && !run.advanceSome(untilMicros, 1)) {
    records.push(...run.records.between(records.length, run.eventCount));
    const { after, before, kind, node } = records.at(-1);
    if (kind === 'intervention' && records.at(-1).entry.intervention.kind === 'betray')
      traitors.add(node);
    const isHonest = (id: string): boolean => id.startsWith('n') && !traitors.has(id);
    checkRefusals(run, records, seen);
    if (after === before && kind !== 'intervention') continue;
    const votes = openElectionsOf(run, builder.build(run));
    checkCounts(run, records, votes, isHonest, seen);
    checkVotes(run, records, votes, isHonest, seen);
    checkCompared(run, votes);
    marks.set(run.eventCount, votes);
  }
  return { run, marks };
};

const withoutColours = (votes: OpenElections): string =>
  JSON.stringify(votes, (key, value) => (key === 'colour' ? undefined : value));

export const tests: SharedTests = (protocol) => {
  const createSeen = (): Seen => ({ counts: 0, votes: 0, reasons: new Set() });

  it('shows the counts, votes and reasons of its stories and of a crash as the messages have them', async () => {
    await loadVoteDrawingModule(protocol);
    const seen = createSeen();
    for (const { scenario } of protocol.scenarios)
      if (scenario.clients.every(({ workload }) => !workload))
        checkEveryEvent(protocol, scenario, scenario.untilMicros, seen);
    // Among three servers, the first reply already ends a count.
    const { nowMicros, scenario } = (await walkToolbar(protocol, () => {})).run();
    checkEveryEvent(protocol, scenario, nowMicros, seen);
    expect(seen.counts).toBeGreaterThan(0);
    expect(seen.votes).toBeGreaterThan(0);
    expect(seen.reasons.size > 0).toBe(WIRE[protocol.id].refuses !== undefined);
  });

  randomSearch(
    'counts, votes and reasons agree with the messages, on a walk',
    { count: 2 },
    async (seeds) => {
      await loadVoteDrawingModule(protocol);
      for (const seed of seeds) {
        const { nowMicros, scenario } = (await walkAtRandom(protocol, seed, () => {})).run();
        const { marks, run } = checkEveryEvent(protocol, scenario, nowMicros, createSeen());
        // Going back shows what going forward did.
        for (const [eventCount, votes] of [...marks]
          .reverse()
          .filter((_, index) => index % 25 === 0)) {
          run.seekToEvent(eventCount);
          const again = openElectionsOf(run, new StageViewModelBuilder().build(run));
          expect(withoutColours(again)).toBe(withoutColours(votes));
        }
      }
    },
  );

  randomSearch(
    'counts, votes and reasons agree with the messages, under any fault',
    { count: 2 },
    async (seeds) => {
      await loadVoteDrawingModule(protocol);
      for (const seed of seeds) {
        const scenario = randomRun(protocol, seed);
        checkEveryEvent(protocol, scenario, scenario.untilMicros, createSeen());
      }
    },
  );
};
