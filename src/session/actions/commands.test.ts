import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { currentLeader } from '../../narration/cluster/leader.ts';
import { nextDefaultWrite } from '../../narration/cluster/next-operation.ts';
import { byzantineGenerals } from '../../protocols/byzantine-generals/index.ts';
import { calm } from '../../protocols/calm/index.ts';
import { chainReplication } from '../../protocols/chain-replication/index.ts';
import { crdt } from '../../protocols/crdt/index.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { gossip } from '../../protocols/gossip/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { twoPhaseCommit } from '../../protocols/two-phase-commit/index.ts';
import { tickClock } from '../../runtime/testing/test-clock.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { operationText } from '../../sim/clients/operation.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { ClientSpecification, Scenario } from '../../sim/scenario/scenario.ts';
import { currentBranch } from '../branches/branches.ts';
import { runHistoryOf } from '../history/run-history.ts';
import { eventDispatcherOf } from '../history/run-reader.ts';
import { pageSession } from '../store.ts';
import { withOneMoreClient } from './add-client.ts';
import { lastCrashedServer, restartLastCrashed, toggleCrash } from './commands.ts';
import { sendDefaultRead, sendDefaultWrite } from './instant-requests.ts';
import { defaultServerText } from './request-routing.ts';

const scenario: Scenario = {
  protocol: 'raft',
  seed: 42,
  nodes: 5,
  clients: [{}, {}],
  script: [],
  untilMicros: 10_000_000,
};

const state = () => pageSession.store.getState();
const run = (): Run => {
  const { run: open } = state();
  if (open === null) throw new Error('Nothing is open.');
  return open;
};

/** Opens a cluster whose leader, here n3, has been elected. */
const open = (clients: readonly ClientSpecification[] = scenario.clients): void =>
  pageSession.open(raft, { ...scenario, clients }, 1_500_000, { isPausePressed: true });

const later = (micros: number): void => pageSession.seekTo(run().nowMicros + micros);

/** Partitions the leader and n4 from the other servers and the clients. */
const leaderCutOff = (clients: readonly string[] = ['c1', 'c2']): Intervention => ({
  kind: 'partition',
  groups: [
    ['n3', 'n4'],
    ['n1', 'n2', 'n5', ...clients],
  ],
});

const lastOperation = (): OperationRecord | undefined => run().operations.at(-1);
const lastOrder = () =>
  run()
    .scenario.script.flatMap(({ intervention }) =>
      intervention.kind === 'operation' ? [intervention] : [],
    )
    .at(-1);

const nextWords = (): string => {
  const next = nextDefaultWrite(run());
  return next === null ? '' : operationText(next);
};

beforeEach(() => {
  open();
  expect(currentLeader(run())?.id).toBe('n3');
});

afterEach(() => {
  vi.restoreAllMocks();
});

it('a write goes to the leader, or to the first running server if there is none', () => {
  expect(defaultServerText(run())).toBe('the leader');
  const [playground] = gossip.scenarios;
  if (playground === undefined) throw new Error('Gossip has a playground.');
  pageSession.open(gossip, playground.scenario, playground.opensAtMicros, { isPausePressed: true });
  expect(defaultServerText(run())).toBe('the first running server');
});

it('does not reuse the key of a custom operation for the usual write', () => {
  const story = calm.scenarios.find(({ id }) => id === 'first-visit');
  if (story === undefined) throw new Error('CALM has a first visit.');
  pageSession.open(calm, story.scenario, 50_000, { isPausePressed: true });
  expect(nextDefaultWrite(run())).toMatchObject({ kind: 'insert', key: 'cart' });
});

describe('the default write', () => {
  it('writes the next value to the leader through an idle client', () => {
    expect(nextWords()).toBe('put x=1');
    sendDefaultWrite(undefined, pageSession);
    expect(lastOrder()).toMatchObject({
      client: 'c1',
      to: 'n3',
      operation: { kind: 'put', key: 'x', value: '1' },
    });
    // c1 is still waiting, so the next write goes to c2. After that c1 is idle again.
    expect(nextWords()).toBe('put x=2');
    sendDefaultWrite(undefined, pageSession);
    expect(lastOrder()).toMatchObject({ client: 'c2', operation: { value: '2' } });
    later(200_000);
    expect(run().operations.every(({ outcome }) => outcome === 'ok')).toBe(true);
    sendDefaultWrite(undefined, pageSession);
    expect(lastOrder()).toMatchObject({ client: 'c1', operation: { value: '3' } });
  });

  it('writes to the selected server, and as the selected client', () => {
    pageSession.select({ kind: 'node', id: 'n1' });
    sendDefaultWrite(undefined, pageSession);
    expect(lastOrder()).toMatchObject({ to: 'n1' });
    pageSession.select({ kind: 'node', id: 'c2' });
    sendDefaultWrite(undefined, pageSession);
    expect(lastOrder()).toMatchObject({ client: 'c2' });
    expect(lastOrder()).not.toHaveProperty('to');
  });

  it('goes to the new leader when the selected server has crashed', () => {
    pageSession.select({ kind: 'node', id: 'n3' });
    toggleCrash(pageSession);
    later(1_000_000);
    sendDefaultWrite(undefined, pageSession);
    expect(lastOrder()).toMatchObject({ to: currentLeader(run())?.id });
  });

  it('queues quick writes in a healthy cluster instead of adding clients', () => {
    for (let count = 0; count < 5; count++) sendDefaultWrite(undefined, pageSession);
    later(1_000_000);
    expect(run().scenario.clients).toHaveLength(2);
    expect(run().operations.map(({ outcome }) => outcome)).toEqual(Array(5).fill('ok'));
  });

  it('sends queued writes to the new leader after a crash', () => {
    for (let count = 0; count < 3; count++) sendDefaultWrite(undefined, pageSession);
    toggleCrash(pageSession);
    for (let count = 0; count < 3; count++) sendDefaultWrite(undefined, pageSession);
    expect(lastOrder()).not.toHaveProperty('to');
    later(2_000_000);
    expect(run().scenario.clients).toHaveLength(2);
    expect(run().operations.map(({ outcome }) => outcome)).toEqual(Array(6).fill('ok'));
  });

  it('queues behind the client that is not blocked', () => {
    sendDefaultWrite({ client: null, server: 'n1' }, pageSession);
    pageSession.intervene({ kind: 'kill', node: 'n1' });
    for (let count = 0; count < 3; count++) {
      sendDefaultWrite(undefined, pageSession);
      expect(lastOrder()).toMatchObject({ client: 'c2' });
    }
  });

  it('reuses the key of the last manual write', () => {
    pageSession.intervene({
      kind: 'operation',
      client: 'c1',
      operation: { kind: 'put', key: 'door', value: '41' },
    });
    expect(nextWords()).toBe('put door=42');
    later(200_000);
    sendDefaultRead(undefined, pageSession);
    expect(lastOrder()?.operation).toEqual({ kind: 'get', key: 'door' });
  });

  it('keeps adding to a counter instead of overwriting it', () => {
    pageSession.open(crdt, { ...scenario, protocol: 'crdt' }, 0, { isPausePressed: true });
    pageSession.intervene({
      kind: 'operation',
      client: 'c1',
      operation: { kind: 'add', key: 'likes', amount: 2 },
    });
    expect(nextWords()).toBe('add likes+1');
  });

  it('gives the generals an order instead of a number', () => {
    pageSession.open(
      byzantineGenerals,
      { ...scenario, protocol: 'byzantine-generals', nodes: 4 },
      0,
      {
        isPausePressed: true,
      },
    );
    expect(nextDefaultWrite(run())).toEqual({ kind: 'put', key: 'plan', value: 'attack' });
  });

  it('starts at 100 when clients have a workload, so that no value is written twice', () => {
    const workload = {
      everyMicros: [100_000, 100_000],
      keys: ['y', 'z'],
      operations: ['put'],
    } as const;
    open([{ workload }, {}]);
    expect(nextWords()).toBe('put y=100');
    sendDefaultWrite(undefined, pageSession);
    expect(nextWords()).toBe('put y=101');
  });

  it('adds a client on the leader’s side if there is none, and keeps it on that side', () => {
    pageSession.intervene(leaderCutOff());
    const before = run().fingerprint();
    const { nowMicros } = run();
    sendDefaultWrite(undefined, pageSession);
    expect(lastOrder()).toMatchObject({ client: 'c3', to: 'n3' });
    expect(run().nowMicros).toBe(nowMicros);
    for (const id of ['n1', 'n2', 'n5']) {
      expect(run().world.isCut('c3', id)).toBe(true);
      expect(run().world.isCut(id, 'c3')).toBe(true);
      expect(run().world.isCut('n3', id)).toBe(true);
    }
    expect(run().world.isCut('c3', 'n3')).toBe(false);
    later(2_000_000);
    expect(lastOperation()?.client).toBe('c3');
    expect(lastOperation()?.outcome).not.toBe('ok');
    pageSession.undo();
    expect(run().scenario.clients).toHaveLength(2);
    expect(run().fingerprint()).toBe(before);
  });

  it('narrates a new client’s request but not the cuts that place it', () => {
    const told = (): readonly string[] => {
      const history = runHistoryOf(run());
      eventDispatcherOf(run()).read(run().records.length);
      return history.keyMoments
        .filter(({ kind }) => kind === 'intervention')
        .flatMap(({ event }) => {
          const record = run().records.at(event);
          return record?.kind === 'intervention' ? [record.entry.intervention.kind] : [];
        });
    };
    pageSession.intervene(leaderCutOff());
    sendDefaultWrite(undefined, pageSession);
    expect(told()).toEqual(['partition', 'operation']);
    later(1_000);
    pageSession.intervene({ kind: 'heal' });
    pageSession.intervene(leaderCutOff(['c1', 'c2', 'c3']));
    expect(told()).toEqual(['partition', 'operation', 'heal', 'partition']);
  });

  it('names a branch after a new client’s request', () => {
    pageSession.intervene(leaderCutOff());
    later(1_000_000);
    pageSession.seekTo(run().nowMicros - 500_000);
    pageSession.select({ kind: 'node', id: 'n3' });
    sendDefaultWrite(undefined, pageSession);
    expect(currentBranch(state().tree).name).toMatch(/^c3: put/);
  });

  it('adds another client while the first is waiting, and reuses an idle one', () => {
    pageSession.intervene(leaderCutOff());
    sendDefaultWrite(undefined, pageSession);
    sendDefaultWrite(undefined, pageSession);
    expect(lastOrder()).toMatchObject({ client: 'c4' });
    pageSession.intervene({ kind: 'heal' });
    later(3_000_000);
    sendDefaultWrite(undefined, pageSession);
    expect(lastOrder()).toMatchObject({ client: 'c1' });
  });

  it('does not change earlier events by adding a client', () => {
    const workload = {
      everyMicros: [80_000, 120_000],
      keys: ['x', 'y'],
      operations: ['put', 'get'],
    } as const;
    open([{ workload }]);
    const before = run().operations.map(({ operation, invokedAtMicros, outcome }) => ({
      operation,
      invokedAtMicros,
      outcome,
    }));
    expect(before.length).toBeGreaterThan(5);
    pageSession.intervene(leaderCutOff(['c1']));
    sendDefaultWrite(undefined, pageSession);
    expect(run().scenario.clients).toHaveLength(2);
    expect(run().operations.slice(0, before.length)).toMatchObject(before);
  });

  it('forks a branch when a client is added in the past', () => {
    pageSession.intervene(leaderCutOff());
    later(1_000_000);
    pageSession.seekTo(run().nowMicros - 500_000);
    pageSession.select({ kind: 'node', id: 'n3' });
    sendDefaultWrite(undefined, pageSession);
    expect(state().tree.branches).toHaveLength(2);
    expect(run().scenario.clients).toHaveLength(3);
    pageSession.switchTo(0);
    expect(run().scenario.clients).toHaveLength(2);
  });

  it('explains and does nothing if no client can send the request', () => {
    pageSession.intervene({ kind: 'kill', node: 'n3' });
    const script = run().scenario.script.length;
    sendDefaultWrite({ client: null, server: 'n3' }, pageSession);
    expect(state().actionError?.text).toMatch(/n3 is down/);
    pageSession.interveneAll(
      ['n1', 'n2', 'n4', 'n5'].map((node) => ({ kind: 'kill', node }) as const),
    );
    pageSession.select(null);
    sendDefaultWrite(undefined, pageSession);
    expect(state().actionError?.text).toMatch(/No server is running/);
    pageSession.select({ kind: 'node', id: 'c1' });
    sendDefaultWrite(undefined, pageSession);
    expect(state().actionError?.text).toMatch(/No server is running/);
    expect(run().scenario.script).toHaveLength(script + 4);
  });
});

describe('crashing and restarting', () => {
  it('crashes the leader if nothing is selected, and restarts the last crashed server', () => {
    toggleCrash(pageSession);
    expect(run().world.node('n3').status).toBe('down');
    pageSession.intervene({ kind: 'kill', node: 'n1' });
    expect(lastCrashedServer(run())).toBe('n1');
    restartLastCrashed(pageSession);
    expect(run().world.node('n1').status).toBe('up');
    expect(lastCrashedServer(run())).toBe('n3');
    restartLastCrashed(pageSession);
    restartLastCrashed(pageSession);
    expect(state().announcement).toBe('No node has crashed.');
  });

  it('finds the crashed server when the script names a role', () => {
    pageSession.intervene({ kind: 'kill', node: 'orderer' });
    expect(lastCrashedServer(run())).toBe('n3');
  });

  it('crashes and restarts the selected server', () => {
    pageSession.select({ kind: 'node', id: 'n1' });
    toggleCrash(pageSession);
    expect(run().world.node('n1').status).toBe('down');
    toggleCrash(pageSession);
    expect(run().world.node('n1').status).toBe('up');
  });
});

it('shows on the stage why no client can send, even during a story', () => {
  pageSession.intervene({ kind: 'kill', node: 'n3' });
  sendDefaultWrite({ client: null, server: 'n3' }, pageSession);
  expect(state().note).toMatchObject({ isShown: true, text: state().actionError?.text });
});

it('writes at the head of a chain and reads at its tail', () => {
  pageSession.open(chainReplication, { ...scenario, protocol: chainReplication.id }, 500_000, {
    isPausePressed: true,
  });
  const roles = [sendDefaultWrite, sendDefaultRead].map((send) => {
    send(undefined, pageSession);
    return chainReplication.describeNode(run().world.node(lastOrder().to).state).role;
  });
  expect(roles).toEqual(['Head', 'Tail']);
});

it('involves every participant in a transaction of free play', () => {
  pageSession.open(twoPhaseCommit, freePlayOf(twoPhaseCommit).scenario, 1_000, {
    isPausePressed: true,
  });
  sendDefaultWrite(undefined, pageSession);
  later(200_000);
  const sent = [...run().records.between(0, run().eventCount)].flatMap((record) => record.sent);
  expect(sent.filter(({ message }) => message.type === 'prepare').map(({ to }) => to)).toEqual([
    'n2',
    'n3',
    'n4',
  ]);
});

it('adds a client however slow the computer is, up to a number of events', () => {
  open();
  later(1_000_000);
  tickClock(5_000);
  expect(withOneMoreClient(run(), 'n1', pageSession)?.nowMicros).toBe(run().nowMicros);
  vi.spyOn(run(), 'eventCount', 'get').mockReturnValue(100_001);
  expect(withOneMoreClient(run(), 'n1', pageSession)).toBeNull();
});
