import { expect } from 'vitest';
import {
  decisionKeyOf,
  type FinishedQuorum,
  outcomeLogOf,
  pendingQuorumTallies,
} from '../../narration/index.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomRun } from '../../protocols/testing/every-folder/folders.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { walkAtRandom, walkToolbar } from '../../session/testing/walks.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { chooseQuorums } from './choose-quorums.ts';
import { earlierIntersectingQuorum } from './earlier-quorum.ts';
import { countedServersOf } from './quorum-text.ts';
import { describeQuorums, quorumViewModelsOf } from './quorum-view-model.ts';

export const appliesTo = isRegistered;

/** For each phase, whether a message on the wire is a reply that its quorum may count. */
const REPLIES = {
  raft: {
    election: (sent, { epoch }) =>
      sent.type === 'requestVoteResponse' && sent.voteGranted && sent.term === epoch,
    commit: (sent, { epoch }) =>
      /^(appendEntries|installSnapshot)Response$/.test(sent.type) && sent.term === epoch,
    read: (sent, { epoch }) =>
      /^(appendEntries|installSnapshot)Response$/.test(sent.type) && sent.term === epoch,
  },
  paxos: {
    promise: (sent, { epoch }) => sent.type === 'promise' && sent.number === epoch,
    accept: (sent, { epoch }) => sent.type === 'accepted' && sent.number === epoch,
  },
  'multi-paxos': {
    promise: (sent, { epoch }) => sent.type === 'promise' && sent.ballot === epoch,
    accept: (sent, { epoch, subject }) =>
      sent.type === 'accepted' && sent.ballot === epoch && sent.slot === subject,
  },
  zab: {
    connecting: (sent) => sent.type === 'cepoch',
    discovery: (sent) => sent.type === 'ackEpoch' && sent.isPromise,
    synchronisation: (sent, { epoch }) =>
      ['ack', 'ackLeader', 'pong'].includes(sent.type) && sent.epoch === epoch,
    broadcast: (sent, { epoch, subject }) => sent.epoch === epoch && sent.length >= subject,
  },
  'viewstamped-replication': {
    'do-view-change': (sent, { epoch }) => sent.type === 'doViewChange' && sent.view === epoch,
    commit: (sent, { epoch, subject }) =>
      sent.type === 'prepareOk' && sent.view === epoch && sent.opNumber >= subject,
  },
  pbft: {
    prepare: (sent, { epoch }) => sent.type === 'prepare' && sent.vote.of.view === epoch,
    commit: (sent, { epoch }) => sent.type === 'commit' && sent.view === epoch,
    'view-change': (sent, { epoch }) => sent.type === 'viewChange' && sent.vote.of.view === epoch,
  },
  abd: {
    read: (sent, { request }) => sent.type === 'queryReply' && sent.operation === request,
    query: (sent, { request }) => sent.type === 'queryReply' && sent.operation === request,
    write: (sent, { request }) => sent.type === 'recordAck' && sent.operation === request,
    'write-back': (sent, { request }) => sent.type === 'recordAck' && sent.operation === request,
  },
  dynamo: {
    read: (sent, { request }) => sent.type === 'readReply' && sent.operation === request,
    write: (sent, { request }) => sent.type === 'writeAck' && sent.operation === request,
    repair: (sent, { request }) => sent.operation === request,
  },
};

const checkMembers = (
  { protocol, scenario }: Run,
  records: readonly EventRecord[],
  quorum: FinishedQuorum,
): void => {
  const { epoch, event, node, phase } = quorum;
  const about = `${quorum.title} at event ${event}`;
  const isReply = protocol.quorumPairing ? REPLIES[protocol.id][phase] : () => true;
  const repliers = records
    .filter(
      ({ index, kind, message }) =>
        index <= event &&
        kind === 'deliver' &&
        message.to === node &&
        isReply(message.message, quorum),
    )
    .map(({ message }) => message.from);
  const primary =
    protocol.id === 'pbft' && phase === 'prepare' ? [`n${(epoch % scenario.nodes) + 1}`] : [];
  const members = countedServersOf(quorum);
  expect([node, ...primary, ...repliers], about).toEqual(expect.arrayContaining(members));
  // The complete quorum is the one that was gathering, and the reply that has just arrived.
  const { after, before, message } = records[event];
  const gathered = pendingQuorumTallies(protocol, before ?? after).find(
    (each) => decisionKeyOf(each) === decisionKeyOf(quorum),
  );
  if (gathered === undefined) return;
  expect(members, about).toEqual(
    expect.arrayContaining([...primary, ...countedServersOf(gathered)]),
  );
  expect([...countedServersOf(gathered), node, message?.from], about).toEqual(
    expect.arrayContaining(members),
  );
};

const checkPair = (
  { operations }: Run,
  past: readonly FinishedQuorum[],
  later: FinishedQuorum,
  earlier: FinishedQuorum,
): void => {
  if (later.request === undefined) expect(earlier.epoch).toBeLessThan(later.epoch);
  else {
    const read = operations.find(({ id }) => id === later.request);
    const quorums = operations
      .filter(({ operation: { key, kind } }) => kind !== 'get' && key === read.operation.key)
      .flatMap(({ completedByEvent, id, outcome }) =>
        past.filter(
          ({ event, phase, request, status }) =>
            request === id &&
            phase === 'write' &&
            status === 'complete' &&
            event < read.invokedByEvent &&
            (outcome !== 'ok' || event < completedByEvent),
        ),
      );
    const last = Math.max(...quorums.map(({ event }) => event));
    const write = operations.find(({ id }) => id === earlier.request);
    const isFound = ({ operation: { key, kind, value } }): boolean =>
      key === read.operation.key &&
      (kind === 'delete' ? later.found.length === 0 : later.found.includes(value));
    if (isFound(write)) return;
    expect(earlier.event).toBe(last);
    const newer = operations.filter(
      ({ invokedByEvent }) => write.invokedByEvent < invokedByEvent && invokedByEvent < later.event,
    );
    expect(newer.filter(isFound)).toEqual([]);
  }
};

/** Checks every quorum that a run has completed, and returns their number. */
const checkRun = (run: Run): number => {
  const records = [...run.records.between(0, run.eventCount)];
  const past = outcomeLogOf(run).quorums.past.filter(({ event }) => event < run.eventCount);
  const counted = past.filter(({ status }) => status === 'complete');
  for (const quorum of counted) {
    checkMembers(run, records, quorum);
    const earlier = earlierIntersectingQuorum(run, past, quorum);
    if (earlier) checkPair(run, past, quorum, earlier);
  }
  return counted.length;
};

const checkViewModel = (run: Run): void => {
  const view = new StageViewModelBuilder().build(run);
  const viewModels = quorumViewModelsOf(run, view, chooseQuorums(run, view));
  expect(describeQuorums(viewModels).join()).not.toMatch(/undefined|NaN|\[object/);
  expect(new Set(viewModels.map(({ key }) => key)).size).toBe(viewModels.length);
};

export const tests: SharedTests = (protocol) => {
  const isPaired = protocol.quorumPairing !== undefined;
  randomSearch(
    'a quorum’s members are the servers that were counted, under any fault',
    { count: isPaired ? 3 : 1, regressions: regressionSeedsOf(protocol, 'quorums') },
    (seeds) => {
      for (const seed of seeds) {
        const run = Run.start(protocol, randomRun(protocol, seed));
        for (let micros = 0; micros < 3_000_000 && run.eventCount < 2_000; micros += 150_000) {
          run.advanceTo(micros);
          checkViewModel(run);
        }
        checkRun(run);
      }
    },
  );

  if (isPaired)
    randomSearch(
      'a quorum’s members are the servers that were counted, on a walk',
      { count: 1 },
      async (seeds) => {
        let checked = 0;
        for (const seed of seeds)
          checked += checkRun(
            (await walkAtRandom(protocol, seed, (_, run) => checkViewModel(run))).run(),
          );
        // A random walk may send no request, and without a leader nothing else needs a quorum.
        if (checked === 0)
          checked = checkRun((await walkToolbar(protocol, (_, run) => checkViewModel(run))).run());
        expect(checked).toBeGreaterThan(0);
      },
    );
};
