import { describe, expect, it } from 'vitest';
import { operationCosts } from '../../../check/metrics/messages-per-operation.ts';
import { DrivenNode, type DrivenNodeOptions } from '../../../kit/testing/driven-node.ts';
import type { Operation } from '../../../sim/clients/operation.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import { Run } from '../../../sim/run/run.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';
import { libraryRun } from '../../testing/scenario-runs.ts';
import { type Message, quorumSizes, type SiteState } from '../algorithm/state.ts';
import { threePhaseNode } from '../algorithm/three-phase-commit.ts';
import { threePhaseCommit } from '../index.ts';
import type { RuleId } from '../paper.ts';
import { recentTransactions } from '../teaching/progress.ts';

const transaction = 'c1#1@n1';

/** A server of four that has read its log; by default n1, which coordinates. */
const drive = (options: DrivenNodeOptions<RuleId> = {}) =>
  new DrivenNode(threePhaseCommit, threePhaseNode, { nodes: 4, ...options }).fire('silence');

const writesTo = (keys: readonly string[]): Operation => ({
  kind: 'transaction',
  writes: keys.map((key) => ({ key, value: '1' })),
});

/** n2, n3 or n4 after its yes to a transaction of n1. */
const voted = (id: string, options: DrivenNodeOptions<RuleId> = {}) =>
  drive({ id, ...options }).deliver('n1', {
    type: 'prepare',
    transaction,
    participants: ['n2', 'n3', 'n4'],
    writes: [{ key: 'b', value: '1' }],
  });

const told = (node: ReturnType<typeof drive>): readonly string[] =>
  node.sent.map(({ message, to }) => `${message.type} to ${to}`);

const report = (state: SiteState, attempt = -1): Message => ({
  type: 'stateReport',
  transaction,
  view: 1,
  state,
  attempt,
});

const acknowledged = (view: number): Message => ({
  type: 'acknowledgement',
  transaction,
  view,
  state: 'committable',
});

describe('the normal case (7.5)', () => {
  it('sends PRE-COMMIT after all votes and COMMIT after all ACKs', () => {
    const node = drive().ask(writesTo(['b', 'c']));
    expect(told(node)).toEqual(['prepare to n2', 'prepare to n3']);
    node.deliver('n2', { type: 'yesVote', transaction });
    expect(told(node)).toEqual([]);
    node.deliver('n3', { type: 'yesVote', transaction });
    expect(told(node)).toEqual(['preCommit to n2', 'preCommit to n3']);
    expect(node.order[0]).toBe('persist');
    const acknowledgement = acknowledged(0);
    node.deliver('n2', acknowledgement);
    expect(node.replies).toEqual([]);
    node.deliver('n3', acknowledgement);
    expect(told(node)).toEqual(['commit to n2', 'commit to n3']);
    expect(node.replies[0]?.outcome.kind).toBe('ok');
  });

  it('aborts at the first no, and when a vote is missing', () => {
    const node = drive().ask(writesTo(['b', 'c']));
    node.deliver('n2', { type: 'noVote', transaction, reason: 'it refuses' });
    expect(told(node)).toEqual(['abort to n3']);
    const patient = drive().ask(writesTo(['b', 'c']));
    expect(told(patient.fire('silence'))).toEqual(['abort to n2', 'abort to n3']);
  });

  it('a participant votes no while a key is locked', () => {
    const node = voted('n2').deliver('n4', {
      type: 'prepare',
      transaction: 'c2#1@n4',
      participants: ['n2'],
      writes: [{ key: 'b', value: '2' }],
    });
    expect(node.message('noVote')?.reason).toBe('b is locked by c1#1');
  });
});

describe('timeouts (7.5)', () => {
  const moving = (missingAcknowledgements: string) =>
    drive({ parameters: { missingAcknowledgements } })
      .ask(writesTo(['b']))
      .deliver('n2', { type: 'yesVote', transaction })
      .fire('silence');

  it('a coordinator commits or aborts on missing ACKs, as configured', () => {
    expect(told(moving('commit'))).toEqual(['commit to n2']);
    expect(told(moving('abort'))).toEqual(['abort to n2']);
  });

  it('a participant elects the next site, which requests the states', () => {
    expect(told(voted('n3').fire('silence'))).toEqual(['elected to n2']);
    const next = voted('n2').deliver('n3', { type: 'elected', transaction, view: 1 });
    expect(told(next)).toEqual(['stateRequest to n3', 'stateRequest to n4']);
  });

  it('a participant decides unilaterally in the simplified variant', () => {
    const node = voted('n3', { parameters: { onSilence: 'alone' } }).fire('silence');
    expect(node.readonlyState.log.last?.kind).toBe('abort');
  });
});

describe('the termination rules', () => {
  const takingOver = (states: readonly SiteState[], termination = 'sites') => {
    const node = voted('n2', { parameters: { termination } }).fire('silence');
    for (const [place, state] of states.entries()) node.deliver(`n${place + 3}`, report(state));
    return node;
  };

  it('TR3: all are uncertain: abort', () => {
    expect(told(takingOver(['uncertain', 'uncertain']))).toEqual(['abort to n3', 'abort to n4']);
  });

  it('TR4: pre-commits uncertain sites before committing', () => {
    const node = takingOver(['committable', 'uncertain']);
    expect(told(node)).toEqual(['preCommit to n4']);
    node.deliver('n4', acknowledged(1));
    expect(told(node)).toEqual(['commit to n3', 'commit to n4']);
  });

  it('TR1 and TR2: forwards an existing decision', () => {
    const node = takingOver(['uncertain']).deliver('n4', { type: 'commit', transaction });
    expect(told(node)).toEqual(['commit to n3']);
  });

  it('two uncertain sites of four form an abort quorum', () => {
    const node = takingOver(['uncertain'], 'majority').fire('silence');
    expect(told(node)).toEqual(['preAbort to n3']);
  });

  it('E3PC follows the latest attempt', () => {
    const node = voted('n2', { parameters: { termination: 'enhanced' } }).fire('silence');
    expect(node.order[0]).toBe('persist');
    node.deliver('n3', report('committable', 0)).deliver('n4', report('abortable', 4));
    expect(told(node.fire('silence'))).toEqual(['preAbort to n3', 'preAbort to n4']);
  });

  it('E3PC still ignores an earlier coordinator after a restart', () => {
    const parameters = { termination: 'enhanced' };
    const before = voted('n4', { parameters });
    before.deliver('n3', { type: 'stateRequest', transaction, view: 2 });
    const node = drive({ id: 'n4', parameters, durable: before.disk, incarnation: 1 });
    node.deliver('n1', { type: 'preCommit', transaction, view: 0 });
    expect(told(node)).toEqual([]);
  });

  it('commit and abort quorums intersect', () => {
    for (let sites = 1; sites <= 9; sites++) {
      const { abortable, committable } = quorumSizes(sites);
      expect(abortable + committable).toBe(sites + 1);
    }
  });
});

/** Plays a transaction with this many participants, sent by c1 to n1 in a cluster of eight. */
const runWith = (
  participants: number,
  script: readonly ScriptEntry[] = [],
  parameters = {},
): Run => {
  const operation = writesTo('bcdefgh'.slice(0, participants).split(''));
  const run = Run.start(threePhaseCommit, {
    protocol: 'three-phase-commit',
    seed: 1,
    nodes: 8,
    parameters,
    clients: [{}],
    network: { latencyMicros: [10_000, 10_000] },
    diskMicros: [1_000, 1_000],
    script: [
      { atMicros: 0, intervention: { kind: 'operation', client: 'c1', operation, to: 'n1' } },
      ...script,
    ],
    untilMicros: seconds(5),
  });
  run.advanceTo(seconds(5));
  return run;
};

const isServer = (id: string | null): boolean => id?.startsWith('n') === true;
const messagesOf = (run: Run): number =>
  [...run.records].flatMap(({ sent }) =>
    sent.filter(({ from, to }) => isServer(from) && isServer(to)),
  ).length;

/**
 * Returns one transaction's messages between servers, delays until the client's reply, and forced
 * writes.
 */
const costOf = (participants: number) => {
  const run = runWith(participants);
  const forced = [...run.records].flatMap(({ effects, node }) =>
    effects.filter(({ kind }) => kind === 'persist' && isServer(node)),
  );
  const [cost] = operationCosts(run.records, run.operations);
  return { messages: messagesOf(run), delays: cost?.messageDelays, forced: forced.length };
};

describe.each([1, 3, 7])('costs with %i participants', (n) => {
  it('5n messages, six delays to the answer, two forced writes and three of each participant', () => {
    expect(costOf(n)).toEqual({ messages: 5 * n, delays: 6, forced: 2 + 3 * n });
  });

  it('majority termination adds no messages to a commit', () => {
    for (const termination of ['majority', 'enhanced'])
      expect(messagesOf(runWith(n, [], { termination }))).toBe(5 * n);
  });

  it('an abort after one NO takes 3n − 1 messages', () => {
    expect(messagesOf(runWith(n, [], { refuses: 'n2' }))).toBe(3 * n - 1);
  });
});

describe.each([1, 2, 3])('with %i successive coordinator crashes', (failures) => {
  it('the survivors decide within 5n messages plus 6(n − i) per crash', () => {
    const n = 5;
    // Each coordinator crashes just after taking over.
    const kills = [25, 325, 635].slice(0, failures).map(
      (millis, place): ScriptEntry => ({
        atMicros: milliseconds(millis),
        intervention: { kind: 'kill', node: `n${place + 1}` },
      }),
    );
    const run = runWith(n, kills);
    const left = ['n4', 'n5', 'n6'].map((id) => threePhaseNode.of(run.world.node(id).state));
    expect(left.map(({ log }) => log.last?.kind)).toEqual(['abort', 'abort', 'abort']);
    const more = kills.reduce((sum, _, place) => sum + 6 * (n - place - 1), 0);
    expect(messagesOf(run)).toBeLessThanOrEqual(5 * n + more);
    expect(run.broken).toEqual([]);
  });
});

describe('a coordinator that pauses', () => {
  const folklore = { missingAcknowledgements: 'abort' };
  const byTheBook = { missingAcknowledgements: 'commit' };

  it.each([
    ['six-steps', folklore, false],
    ['six-steps', byTheBook, true],
    ['six-steps-and-majority', { termination: 'majority' }, true],
    ['six-steps-and-majority', { termination: 'enhanced' }, true],
    ['pause-during-votes', folklore, true],
    ['pause-during-votes', byTheBook, false],
    ['pause-during-votes', { termination: 'majority' }, true],
    ['pause-during-votes', { termination: 'enhanced' }, true],
  ] as const)('%s with %o: atomicity holds: %s', (id, parameters, agree) => {
    const run = libraryRun(threePhaseCommit, id, { parameters, untilMicros: seconds(3) });
    expect(run.broken.every(({ monitor }) => !monitor.id.endsWith('/atomicity'))).toBe(agree);
    if (!agree) return;
    const sites = ['n1', 'n2', 'n3', 'n4'].map((id) => threePhaseNode.of(run.world.node(id).state));
    expect(sites.map(({ open }) => open.size)).toEqual([0, 0, 0, 0]);
  });
});

describe('the figure', () => {
  const committedAt = (id: string) => voted(id).deliver('n1', { type: 'commit', transaction });
  const shown = (node: ReturnType<typeof drive>, id: string) =>
    ({ id, state: node.state, status: 'up' }) as const;

  it('shows each site’s state and marks incompatible ones', () => {
    const parted = [shown(committedAt('n2'), 'n2'), shown(voted('n3'), 'n3')];
    const [progress] = recentTransactions(parted);
    expect(progress?.members.map(({ status, node }) => `${node} ${status}`)).toEqual([
      'n2 committed',
      'n3 uncertain',
    ]);
    expect(progress?.sentence).toBe('n2 committed while n3 is uncertain.');
    const alike = [shown(committedAt('n2'), 'n2'), shown(committedAt('n3'), 'n3')];
    expect(recentTransactions(alike)[0]?.conflict).toEqual([]);
  });
});

describe('the measures', () => {
  const measured = (id: string) => {
    const { records, scenario } = libraryRun(threePhaseCommit, id);
    const measuring = threePhaseCommit.measuring?.(scenario);
    for (const record of records) measuring?.observe(record);
    return Object.fromEntries(
      measuring?.measures().map(({ id: name, value }) => [name, value]) ?? [],
    );
  };

  it('a coordinator crash does not block, but a partition without a quorum does', () => {
    expect(measured('coordinator-dies')).toMatchObject({ commits: 1, 'time-blocked': 0 });
    expect(measured('cut-and-majority')['longest-block']).toBeGreaterThan(500);
  });
});

describe('what a participant waits for', () => {
  const answerAt = (id: string, options: DrivenNodeOptions<RuleId> = {}): string | undefined =>
    threePhaseCommit.whyNot?.(voted(id, options).state, {
      id,
      others: ['n1', 'n2', 'n3', 'n4'].filter((other) => other !== id),
      reach: (other) => (other === 'n1' ? 'down' : 'open'),
      stateOf: () => null,
      rulesOff: [],
    })[0]?.answer;

  it('explains the timeout action', () => {
    expect(answerAt('n2')).toMatch(/n1 is down\. After the timeout it becomes the coordinator\.$/);
    expect(answerAt('n3')).toMatch(/it elects n2\.$/);
    expect(answerAt('n3', { parameters: { onSilence: 'alone' } })).toMatch(
      /it decides unilaterally\.$/,
    );
  });
});
