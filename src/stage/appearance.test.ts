import { describe, expect, it } from 'vitest';
import type { NodeDescription } from '../sim/protocol/descriptions.ts';
import type { NodeView } from '../sim/protocol/world-view.ts';
import {
  leaderStalenessOf,
  nodeAccessibleName,
  nodeAppearance,
  reuseIfEqual,
} from './appearance.ts';

const view: NodeView = {
  id: 'n1',
  kind: 'server',
  status: 'up',
  incarnation: 0,
  state: { value: 'leader', context: {} },
  durable: null,
  pendingWrites: 0,
  timers: [],
  disk: { latencyMicros: [0, 0], failure: 0, queue: false },
  clockRate: 1,
  localMicros: 0,
  behaviour: null,
  deceived: null,
  waiting: 0,
};

const description: NodeDescription = {
  epoch: 3,
  role: 'Leader',
  leads: true,
  belief: 'believes it leads term 3',
  log: [],
  logLength: 0,
  committedLength: 0,
  value: 'x=5',
  replica: { x: '5' },
  quorums: [{ label: 'x=7', have: ['n1'], needed: 3, total: 5 }],
  fields: [],
};

const protocol = { ringTimer: 'electionTimeout' };

it('calls a round’s coordinator stale once a majority has committed more', () => {
  const own = { ...description, role: 'Chair', leads: false };
  const among = (...lengths: number[]) =>
    leaderStalenessOf(
      own,
      lengths.map((committedLength) => ({
        id: 'n1',
        description: { ...description, committedLength },
      })),
      { roles: { names: { coordinator: 'Chair' } } },
      view.state,
    );
  expect([among(0, 0, 1), among(0, 1, 1)]).toEqual(['', 'stale']);
});

describe('a server’s appearance', () => {
  it('is its description while it is up', () => {
    expect(nodeAppearance(view, description, protocol, '')).toMatchObject({
      role: 'Leader',
      leads: true,
      epoch: 3,
      ringRuns: false,
      traitor: false,
    });
  });

  it('marks a stale leader, a paused node and a Byzantine node', () => {
    expect(nodeAppearance(view, description, protocol, 'stale').role).toBe('Leader (stale)');
    expect(nodeAppearance({ ...view, status: 'paused' }, description, protocol, '').role).toBe(
      'Leader, paused',
    );
    const traitor = nodeAppearance({ ...view, behaviour: 'mute' }, description, protocol, '');
    expect(traitor).toMatchObject({ role: 'Leader (Byzantine)', traitor: true });
    const follower = { ...description, role: 'Changing view', leads: false };
    expect(nodeAppearance({ ...view, behaviour: 'mute' }, follower, protocol, '').role).toBe(
      'Byzantine',
    );
  });

  it('shows its membership status', () => {
    const learner = { ...description, role: 'Follower', standing: 'learner' } as const;
    const appearance = nodeAppearance(view, learner, protocol, '');
    expect(appearance).toMatchObject({ role: 'Follower (learner)', standing: 'learner' });
    expect(nodeAccessibleName(appearance, 'term')).toBe('n1, follower (learner), term 3, up');
  });

  it('has no role, leadership, timeout or quorum when it is down', () => {
    const timers = [{ name: 'electionTimeout', setAtMicros: 0, firesAtMicros: 9 }];
    expect(
      nodeAppearance({ ...view, status: 'down', timers }, description, protocol, ''),
    ).toMatchObject({ role: 'Down', leads: false, ringRuns: false, quorums: [] });
  });

  it('shows its ring only while that timer runs', () => {
    const timer = { setAtMicros: 0, firesAtMicros: 9 };
    const runs = (name: string) =>
      nodeAppearance({ ...view, timers: [{ ...timer, name }] }, description, protocol, '').ringRuns;
    expect(runs('electionTimeout')).toBe(true);
    expect(runs('heartbeat')).toBe(false);
  });

  it('sets only unusual roles apart', () => {
    const follower = { ...description, role: 'Follower', leads: false };
    const special = (node: NodeView, told: NodeDescription) =>
      nodeAppearance(node, told, protocol, '').specialRole;
    expect(special(view, description)).toBe('Leader');
    expect(special(view, follower)).toBe('');
    expect(special(view, { ...follower, role: 'Candidate' })).toBe('Candidate');
    expect(special(view, { ...follower, standing: 'learner' })).toBe('Learner');
    expect(special({ ...view, status: 'paused' }, follower)).toBe('Paused');
  });
});

describe('a server’s accessible name', () => {
  it('gives its role, epoch and status', () => {
    const appearance = nodeAppearance(view, description, protocol, '');
    expect(nodeAccessibleName(appearance, 'term', { data: 'x=5' })).toBe(
      'n1, leader, term 3, up, holds x=5',
    );
  });

  it('gives the number of events queued for a paused node', () => {
    const paused = { ...view, status: 'paused', waiting: 2 } as const;
    expect(nodeAccessibleName(nodeAppearance(paused, description, protocol, ''), 'term')).toBe(
      'n1, leader, term 3, paused, 2 waiting',
    );
  });

  it('says that a running server has a slow disk', () => {
    const slow = { ...view, disk: { ...view.disk, latencyMicros: [0, 2_000_000] } };
    const appearance = nodeAppearance(slow, description, protocol, '');
    expect(appearance.slowDiskMicros).toBe(2_000_000);
    expect(nodeAccessibleName(appearance, 'term')).toContain('up, slow disk');
    for (const other of [view, { ...slow, status: 'down' }])
      expect(nodeAppearance(other, description, protocol, '').slowDiskMicros).toBeUndefined();
  });

  it('gives only the status of a crashed node', () => {
    const down = nodeAppearance({ ...view, status: 'down' }, description, protocol, '');
    expect(nodeAccessibleName(down, 'term')).toBe('n1, down');
  });
});

describe('an unchanged appearance', () => {
  it('keeps its identity, so that nothing is rendered again', () => {
    const before = nodeAppearance(view, description, protocol, '');
    const copy = structuredClone(before);
    expect(reuseIfEqual(before, copy)).toBe(before);
    const other = nodeAppearance(view, { ...description, epoch: 4 }, protocol, '');
    expect(reuseIfEqual(before, other)).toBe(other);
    expect(reuseIfEqual(undefined, copy)).toBe(copy);
  });
});
