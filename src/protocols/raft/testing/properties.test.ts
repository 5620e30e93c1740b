import { describe, expect, it } from 'vitest';
import type { EventRecord, NodeState } from '../../../sim/run/record.ts';
import { inFlight, plainEvent } from '../../../sim/testing/records.ts';
import { runOf, verdictOf } from '../../testing/scenario-runs.ts';
import { configurationOf } from '../algorithm/configuration.ts';
import type { Server as Known, Role } from '../algorithm/state.ts';
import { raft } from '../index.ts';
import { library } from '../teaching/scenarios.ts';
import { play, serverOf } from './scenario.ts';
import { logOf, putEntry, Server } from './server.ts';

const heartbeat = { type: 'appendEntries' };
const sent = { kind: 'send', to: 'n2', message: heartbeat } as const;
type Step = readonly [node: string, role: Role, changes: Partial<Known>];

/**
 * Returns a monitor's finding after the last of these server states. It must report nothing
 * earlier.
 */
const foundIn = (id: string, ...steps: readonly Step[]): string | null => {
  const monitor = raft.monitors.find((each) => each.id === id)!;
  const watch = monitor.watch({ nodes: ['n1', 'n2', 'n3'], parameters: {} });
  const states = new Map<string, NodeState>();
  const found = steps.map(([node, role, changes], index) => {
    const before = states.get(node) ?? null;
    const base = (before?.context as Known | undefined) ?? new Server({ id: node }).readonlyState;
    const after: NodeState = { value: role, context: { ...base, ...changes, role } };
    states.set(node, after);
    const common = { ...plainEvent, index, atMicros: index * 1_000, node };
    // The node sends a message, which makes its state change count.
    const told = {
      ...common,
      effects: [sent],
      sent: [inFlight({ from: node, message: heartbeat })],
    };
    const record: EventRecord =
      before === null
        ? { ...told, kind: 'start', before: null, after, incarnation: 0 }
        : { ...told, kind: 'timer', timer: 'electionTimeout', byHand: false, before, after };
    return watch(record)?.sentence ?? null;
  });
  expect(found.slice(0, -1).filter((each) => each !== null)).toEqual([]);
  return found.at(-1) ?? null;
};

const leads = (node: string, currentTerm: number, changes: Partial<Known> = {}): Step => [
  ...([node, 'leader', { currentTerm, ...changes }] as const),
];
const follows = (node: string, changes: Partial<Known>): Step => [node, 'follower', changes];

describe('Election safety', () => {
  const id = 'raft/election-safety';
  it('is violated when two servers ever lead the same term', () => {
    const twice = 'n1 and n3 both became leader of term 2.';
    expect(foundIn(id, leads('n1', 2), leads('n2', 3), leads('n3', 2))).toBe(twice);
    expect(foundIn(id, leads('n1', 2), leads('n2', 3), leads('n1', 3))).toContain('term 3');
  });
  it('holds when a leader goes on leading', () => {
    expect(foundIn(id, leads('n1', 2), leads('n1', 2, { commitIndex: 1 }))).toBeNull();
  });
});

describe('Leader append-only', () => {
  const log = logOf(1, 1, 2);
  it.each([
    [log.truncate(2), true],
    [log.truncate(2).append({ term: 3, command: null }), true],
    [log.append({ term: 3, command: null }), false],
  ])(
    'of a leader’s log that becomes %j: violated %s, and never of a follower’s',
    (after, isBroken) => {
      const id = 'raft/leader-append-only';
      expect(foundIn(id, leads('n1', 3, { log }), leads('n1', 3, { log: after })) !== null).toBe(
        isBroken,
      );
      expect(foundIn(id, follows('n1', { log }), follows('n1', { log: after }))).toBeNull();
    },
  );
});

it.each([
  ['something before them differs', logOf(1, 1, 3), logOf(1, 2, 3), true],
  [
    'the entry itself differs',
    logOf(1, putEntry(2, 'x', '1')),
    logOf(1, putEntry(2, 'x', '2')),
    true,
  ],
  ['the first ones differ', logOf(1, 1, 3), logOf(2, 1, 3), true],
  ['they part in different terms', logOf(1, 1, 2), logOf(1, 1, 3, 3), false],
  ['one is longer', logOf(1, 1, 2), logOf(1, 1), false],
])('Log matching, of two logs, where %s', (_, one, other, isBroken) => {
  // A log that has since been replaced must match too.
  const steps = [follows('n1', { log: one }), follows('n1', { log: logOf(1) })];
  const found = foundIn('raft/log-matching', ...steps, follows('n2', { log: other }));
  expect(found !== null).toBe(isBroken);
});

describe('Leader completeness', () => {
  const id = 'raft/leader-completeness';
  const log = logOf(1, 2);
  const committed = { commitIndex: 2, lastApplied: 2 };
  it('is violated when a later leader is elected without a committed entry', () => {
    const later = leads('n2', 3, { log: logOf(1) });
    expect(foundIn(id, leads('n1', 2, { log, ...committed }), later)).toBe(
      'n1 committed no-op (term 2) at index 2 in term 2, but n2, the leader of term 3, has no entry there.',
    );
    // The same violation, detected in the opposite order.
    const commits = leads('n1', 2, committed);
    expect(foundIn(id, leads('n1', 2, { log }), later, commits)).not.toBeNull();
  });
  it('holds when the later leader has the entry', () => {
    const later = leads('n2', 3, { log: logOf(1, 2, 3) });
    expect(foundIn(id, leads('n1', 2, { log, ...committed }), later)).toBeNull();
  });
});

it('State machine safety is violated when two servers apply different entries at an index', () => {
  const applied = { commitIndex: 1, lastApplied: 1 };
  const one = follows('n1', { log: logOf(putEntry(1, 'x', '1')), ...applied });
  const other = { log: logOf(putEntry(2, 'x', '2')) };
  const id = 'raft/state-machine-safety';
  expect(foundIn(id, one, follows('n2', other), follows('n2', applied))).toBe(
    'At index 1, n1 applied x=1 (term 1) but n2 applied x=2 (term 2).',
  );
});

it('configuration overlap ignores a superseded configuration, even during the next change', () => {
  const entries = ['n4', 'n5'].map((voter) => ({
    term: 1,
    command: null,
    members: { voters: ['n1', voter, 'n6'] },
  }));
  const log = logOf(...entries);
  const configuration = configurationOf({ id: 'n1', rules: {} }, entries[1]!.members, 2);
  const found = (commitIndex: number) =>
    foundIn(
      'raft/configuration-overlap',
      follows('n3', {}),
      leads('n1', 1, { log, configuration, commitIndex }),
    );
  expect(found(0)).toContain('n3 uses members n1 n2 n3 n4 n5, but n1 uses members n1 n5 n6');
  expect(found(1)).toBeNull();
});

it.each([
  ['raft/commit-in-term-before-change', 'raft/configuration-overlap'],
  ['raft/both-majorities', 'raft/configuration-overlap'],
  ['raft/lease-drift-bound', 'raft/lease-exclusive'],
  ['raft/lease-from-sending', 'raft/lease-exclusive'],
  ['raft/vote-silence-after-restart', 'raft/lease-exclusive'],
  ['raft/read-after-own-commit', 'raft/read-freshness'],
  ['raft/confirm-leadership', 'raft/read-freshness'],
  ['raft/wait-applied', 'raft/read-freshness'],
  ['raft/up-to-date-check', 'raft/acknowledged-writes-last'],
  ['raft/up-to-date-check', 'no-lost-writes'], // although no client has read since
])('without %s, its story violates %s too', (rule, id) => {
  const { scenario } = library.ruleScenarios().find((each) => each.rule === rule)!;
  expect(verdictOf(runOf(raft, { ...scenario, rulesOff: [rule] }), id)).toBe(false);
});

it('liveness counts only the current members', () => {
  const story = (alive: string) => `with even, steady, nodes 4, founders 3, clients 1
10 ms stand n1
300 ms c1 administer members n1 n2 to n1
500 ms kill ${alive}`;
  // n1 and n4 are two of four, and n1 and n3 are two of the first three, so neither pair can make
  // progress.
  expect(verdictOf(play('6 s', story('n2')), 'raft/somebody-can-be-served')).toBe(true);
  const run = play('6 s', story('n3 n4'));
  expect(verdictOf(run, 'raft/somebody-can-be-served')).toBe(true);
  expect(serverOf(run, 'n1')).toMatchObject({ role: 'leader', currentTerm: 1 });
});

it('a disk that loses acknowledged writes can lose a committed entry', () => {
  const id = 'raft/leader-completeness';
  const admitted = { verdict: id, under: ['lost-writes', 'crashes'], holds: false };
  expect(raft.guarantees).toContainEqual(admitted);
  const { scenario } = library.ruleScenarios().find(({ rule }) => rule === 'raft/persist-log')!;
  // n3 stores x=1 from 150 ms to 170 ms, then acknowledges it, and crashes after that.
  const lie = { atMicros: 160_000, intervention: { kind: 'loseUnsynced', node: 'n3' } } as const;
  const crash = { atMicros: 200_000, intervention: { kind: 'kill', node: 'n3' } } as const;
  const verdictWith = (...interventions: readonly (typeof lie | typeof crash)[]): boolean => {
    const others = scenario.script.filter(({ atMicros }) => atMicros !== 145_000);
    const script = [...others, ...interventions].toSorted((a, b) => a.atMicros - b.atMicros);
    return verdictOf(runOf(raft, { ...scenario, script }), id);
  };
  expect(verdictWith(lie, crash)).toBe(false);
  expect(verdictWith(crash)).toBe(true);
});
