import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { ListedRecords } from '../../sim/testing/listed-records.ts';
import {
  createEventRecord,
  createInterventionRecord,
  createTestMessage,
  feedEvents,
  minimalTestProtocol,
} from '../testing/records.ts';
import { RunHistory, runHistoryOf, wholeHistoryOf } from './run-history.ts';

const state = (value: string, epoch: number, leads = false) => ({
  value,
  context: { epoch, leads },
});

const history = () => new RunHistory(minimalTestProtocol);

const follower = state('follower', 1);
const candidate = state('candidate', 2);
const leader = state('leader', 2, true);

const life = new ListedRecords([
  createEventRecord('start', 0, { node: 'n1', after: follower, incarnation: 0 }),
  createEventRecord('timer', 1, {
    node: 'n1',
    atMicros: 200,
    before: follower,
    after: candidate,
    timer: 'electionTimeout',
    byHand: false,
  }),
  createEventRecord('deliver', 2, {
    node: 'n1',
    atMicros: 300,
    before: candidate,
    after: leader,
    message: createTestMessage('n2', 'n1', 1, 290),
  }),
  createInterventionRecord(3, 400, { kind: 'pause', node: 'n1' }),
  createInterventionRecord(4, 500, { kind: 'resume', node: 'n1' }),
  createInterventionRecord(5, 600, { kind: 'kill', node: 'n1' }),
  createInterventionRecord(6, 700, { kind: 'restart', node: 'n1' }),
  createEventRecord('start', 7, { node: 'n1', atMicros: 700, after: follower, incarnation: 1 }),
]);

describe('a lifeline', () => {
  it('records a node’s role, epoch and status over time', () => {
    const told = history();
    feedEvents(told, life);
    expect(
      told.lifelines
        .of('n1')
        .map(({ fromMicros, status, state, epoch, leads }) => [
          fromMicros,
          status,
          state,
          epoch,
          leads,
        ]),
    ).toEqual([
      [0, 'up', 'follower', 1, false],
      [200, 'up', 'candidate', 2, false],
      [300, 'up', 'leader', 2, true],
      [400, 'paused', 'leader', 2, true],
      [500, 'up', 'leader', 2, true],
      [600, 'down', 'leader', 2, true],
      [700, 'up', 'follower', 1, false],
    ]);
  });
});

describe('the history of a run', () => {
  it('is complete when awaited, however little the page has read', async () => {
    const plain = { protocol: 'raft', seed: 1, nodes: 5, clients: [], script: [] };
    const run = Run.start(raft, { ...plain, untilMicros: 60_000_000 });
    run.advanceTo(60_000_000);
    expect(runHistoryOf(run).eventCount).toBe(0);
    const whole = await wholeHistoryOf(run);
    expect(whole.eventCount).toBe(run.records.length);
    expect(whole).toBe(runHistoryOf(run));
  });

  it('finds a message’s arrival, or its sending while it is in flight', () => {
    const sent = createTestMessage('n1', 'n2', 1, 0);
    const records = [
      createEventRecord('timer', 0, { node: 'n1', timer: 'tick', byHand: false, sent: [sent] }),
      createEventRecord('deliver', 1, { node: 'n2', atMicros: 10_000, message: sent }),
    ];
    const early = history();
    feedEvents(early, records.slice(0, 1));
    expect(early.eventOfMessage('n1>n2#1')).toBe(0);
    feedEvents(early, records.slice(1));
    expect(early.eventOfMessage('n1>n2#1')).toBe(1);
    expect(early.eventOfMessage('n1>n2#9')).toBeNull();
  });

  it('groups simultaneous cuts into one moment', () => {
    const told = history();
    const cuts = ['n2', 'n3', 'n4'].map((to, place) =>
      createInterventionRecord(place, 50, { kind: 'cut', from: 'n1', to }),
    );
    feedEvents(
      told,
      new ListedRecords([...cuts, createInterventionRecord(3, 50, { kind: 'heal' })]),
    );
    expect(told.moments.map((event) => [event, told.lastEventOf(event)])).toEqual([
      [0, 2],
      [3, 3],
    ]);
  });

  it('marks messages destroyed by a cut as lost at their position', () => {
    const told = history();
    const destroyed = { ...createTestMessage('n1', 'n2', 1, 0), diesAtMicros: 4_000 };
    feedEvents(
      told,
      new ListedRecords([
        createEventRecord('start', 0, {
          node: 'n1',
          after: leader,
          incarnation: 0,
          sent: [createTestMessage('n1', 'n2', 1, 0)],
        }),
        createInterventionRecord(1, 4_000, { kind: 'cut', from: 'n1', to: 'n2' }, [destroyed]),
      ]),
    );
    expect(told.messages.row(0)).toMatchObject({
      fate: 'lost',
      endMicros: 4_000,
      arrivesMicros: 10_000,
    });
  });

  it('matches a fresh history after a change in the past', () => {
    fc.assert(
      fc.property(randomRuns(), (runs) => {
        const [first, second, shared] = runs;
        const changed = new ListedRecords(first);
        const grown = history();
        feedEvents(grown, changed);
        changed.change(shared, second.slice(shared));
        grown.truncate(shared);
        feedEvents(grown, changed.between(shared, changed.length));
        const fresh = history();
        feedEvents(fresh, changed);
        expect(contentOf(grown)).toEqual(contentOf(fresh));
      }),
    );
  });
});

const contentOf = (told: RunHistory) => ({
  lives: ['n1', 'n2'].map((id) => told.lifelines.of(id)),
  moments: told.moments,
  keyMoments: told.keyMoments,
  messages: Array.from({ length: told.messages.length }, (_, row) => told.messages.row(row)),
});

/** Generates two runs of equal length and the length of their common prefix. */
function randomRuns() {
  const happening = fc.constantFrom('send', 'deliver', 'role', 'kill', 'start', 'cut' as const);
  return fc
    .record({
      one: fc.array(happening, { maxLength: 60 }),
      other: fc.array(happening, { maxLength: 60 }),
    })
    .chain(({ one, other }) =>
      fc.nat(Math.min(one.length, other.length)).map((shared) => {
        const changed = [...one.slice(0, shared), ...other.slice(shared)];
        return [played(one), played(changed), shared] as const;
      }),
    );
}

/** Builds a run from a sequence of events. */
function played(happenings: readonly string[]): readonly EventRecord[] {
  let sequence = 0;
  const open: ReturnType<typeof createTestMessage>[] = [];
  return happenings.map((happening, index): EventRecord => {
    const atMicros = Math.floor(index / 2) * 3_000;
    const node = index % 3 === 0 ? 'n1' : 'n2';
    switch (happening) {
      case 'send': {
        const sent = createTestMessage('n1', 'n2', ++sequence, atMicros, { cause: index });
        open.push(sent);
        return createEventRecord('timer', index, {
          node,
          atMicros,
          sent: [sent],
          timer: 'tick',
          byHand: false,
        });
      }
      case 'deliver': {
        const delivered = open.shift();
        return delivered
          ? createEventRecord('deliver', index, { node: 'n2', atMicros, message: delivered })
          : createEventRecord('diskDone', index, { node, atMicros, stored: true });
      }
      case 'role':
        return createEventRecord('timer', index, {
          node,
          atMicros,
          before: follower,
          after: state('leader', index, true),
          timer: 'tick',
          byHand: false,
        });
      case 'kill':
        return createInterventionRecord(index, atMicros, { kind: 'kill', node });
      case 'start':
        return createEventRecord('start', index, {
          node,
          atMicros,
          after: follower,
          incarnation: index,
        });
      default:
        return createInterventionRecord(index, atMicros, { kind: 'cut', from: 'n1', to: 'n2' });
    }
  });
}
