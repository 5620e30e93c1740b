import { describe, expect, it } from 'vitest';
import { lostWritesOf } from '../../check/durability/run-lost-writes.ts';
import { defineProtocol, done, found } from '../../kit/index.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { storedCopiesAt } from '../cluster/copies.ts';
import { endingOfLastAction } from '../episodes/load-narrator.ts';
import { auditNaiveStore } from './testing/audit-naive-store.ts';
import { defineNaiveStore, type NaiveStoreDesign } from './testing/naive-stores.ts';

const PLAIN: NaiveStoreDesign = {
  store: 'values',
  winner: 'last arrival',
  broadcasts: true,
  repairs: false,
  hasDisk: true,
  declaresReplicas: true,
  spare: 'none',
  isSpareOnDisk: false,
};

const storeWith = (changes: Partial<NaiveStoreDesign>) =>
  defineNaiveStore({ ...PLAIN, ...changes });
const play = (protocol, script: string, end = '6 s') =>
  storyRun(protocol, `# Trial (ends ${end})\nwith nodes 3, clients 2\n${script}`);
const verdictOf = (...args: Parameters<typeof play>) => lostWritesOf(play(...args)).verdict;

randomSearch(
  'says of a naive store only what its servers hold',
  { count: 12, cost: 20, regressions: [4, 29, 52, 57, 60, 121, 235, 242] },
  async (seeds) => {
    for (const seed of seeds) expect((await auditNaiveStore(seed)).faults).toEqual([]);
  },
);

describe('writes on both sides of a partition', () => {
  const recapOf = async (changes: Partial<NaiveStoreDesign>) => {
    const script = `1 s partition n1 c1 | n2 n3 c2
      2 s c1 put x=1 to n1
      3 s c2 put x=2 to n2
      4 s heal`;
    return (await endingOfLastAction(play(storeWith(changes), script, '4 s'))).ending.recap;
  };

  it.each([
    [{}, 'c1’s x=1 and c2’s x=2 were acknowledged, but the replicas still differ.'],
    [{ declaresReplicas: false }, 'were acknowledged, but the replicas still differ.'],
    [{ store: 'data' }, 'were acknowledged, but the replicas still differ.'],
    [{ store: 'data', declaresReplicas: false }, 'c1’s x=1 and c2’s x=2 were acknowledged.'],
    [{ repairs: true, winner: 'newest' }, 'c2’s write x=2 overwrote c1’s write x=1.'],
  ])('are told by their copies with %o', async (changes, sentence) => {
    expect(await recapOf(changes)).toContain(sentence);
  });
});

describe('a write that only a spare variable has', () => {
  const forgetful = {
    broadcasts: false,
    hasDisk: false,
    spare: 'lastRequest',
    isSpareOnDisk: true,
  };
  const RESTART = '10 ms c1 put x=tea to n1\n200 ms crash n1\n300 ms restart n1';

  it.each([true, false])('is undecided until the deadline (replicas: %s)', (declaresReplicas) => {
    const store = storeWith({ ...forgetful, store: 'data', declaresReplicas });
    const place = 'only the variable “lastRequest” at n1 has it';
    expect(verdictOf(store, '10 ms c1 put x=tea to n1').kind).toBe('holds');
    expect(verdictOf(store, RESTART, '1299 ms')).toMatchObject({
      kind: 'undecided',
      pending: expect.stringContaining(place),
    });
    expect(verdictOf(store, RESTART, '1300 ms')).toMatchObject({
      kind: 'violated',
      atMicros: 1_300_000,
      sentence: expect.stringContaining(place),
    });
  });

  it.each(['2 s crash n2', '2 s c1 put x=milk to n1', '2 s c1 put y=jam to n2'])(
    'stays lost after “%s”',
    (action) => {
      const verdict = verdictOf(storeWith(forgetful), `${RESTART}\n${action}`, '2500 ms');
      expect(verdict).toMatchObject({ kind: 'violated', atMicros: 1_300_000 });
    },
  );

  it.each(['crash n2', 'isolate n2', 'link n1>n2 loss 50%'])(
    'has no deadline after “%s”',
    (fault) => {
      expect(verdictOf(storeWith(forgetful), `${RESTART}\n1 s ${fault}`).kind).toBe('undecided');
    },
  );

  it('is lost in the ending, although no event marks the deadline', async () => {
    const { atMicros, text } = await endingOfLastAction(
      play(storeWith(forgetful), RESTART, '300 ms'),
    );
    expect(text).toContain('is lost: only the variable “lastRequest” at n1 has it.');
    expect(atMicros).toBeGreaterThanOrEqual(1_300_000);
  });

  it('holds once an outbox has been emptied', () => {
    const store = storeWith({ spare: 'outbox' });
    expect(verdictOf(store, '1 s c1 put x=tea to n1', '1100 ms').kind).toBe('undecided');
    expect(verdictOf(store, '1 s c1 put x=tea to n1').kind).toBe('holds');
  });
});

/** Defines a user's protocol whose servers share one handler for requests. */
const define = (initial: object, members: object, request, others = {}) =>
  defineProtocol({
    id: 'mine',
    initialState: () => structuredClone(initial),
    states: { running: { request: (node, { message }) => request(node, message), ...others } },
    ...members,
  });

describe('a write that the declared store does not show', () => {
  const counter = (members: object) =>
    define(
      { counts: {} },
      { specification: 'counter', replicas: { fields: ['counts'] }, ...members },
      (node, { operation, request }) => {
        const { counts } = node.state;
        if (operation.kind === 'add') counts[node.id] = (counts[node.id] ?? 0) + operation.amount;
        const total = Object.values(counts).reduce((one, other) => one + other, 0);
        node.reply(request, operation.kind === 'add' ? done : found(`${total}`));
      },
    );

  it('is kept in a counter, even one whose replicas never merge', () => {
    const script =
      '10 ms c1 add x 1 to n1\n20 ms c2 add x 2 to n2\n100 ms crash n1\n200 ms restart n1';
    expect(verdictOf(counter({ durable: ['counts'] }), script).kind).toBe('holds');
  });

  it('is lost in a counter that forgets it', () => {
    const script = '10 ms c1 add x 1 to n1\n100 ms crash n1';
    expect(verdictOf(counter({}), script).kind).toBe('violated');
  });

  it('is unjudged in an unknown encoding that no read shows', () => {
    const members = { replicas: { fields: ['log'] }, clients: { operations: ['put'] } };
    const commit = define({ log: [] }, members, (node, { request }) => {
      node.state.log.push('commit');
      node.reply(request, done);
    });
    expect(verdictOf(commit, '10 ms c1 put x=1 to n1').kind).toBe('doesNotApply');
  });

  it('is kept in an overlay that only a forwarded read returns', () => {
    const overlay = define(
      { values: {}, recent: {} },
      { replicas: { fields: ['values'] } },
      (node, { operation, request }) => {
        if (operation.kind === 'get')
          return node.broadcast({ type: 'ask', key: operation.key, request });
        node.state.recent[operation.key] = operation.value;
        node.reply(request, done);
      },
      {
        ask(node, { message: { key, request } }) {
          if (key in node.state.recent) node.reply(request, found(node.state.recent[key]));
        },
      },
    );
    expect(verdictOf(overlay, '10 ms c1 put x=1 to n1').kind).toBe('holds');
  });

  it('is not lost while a message carries it', () => {
    const relay = define(
      { values: {} },
      {},
      (node, { operation, request }) => {
        if (operation.kind === 'put') node.send('n2', { ...operation, type: 'store' });
        node.reply(
          request,
          operation.kind === 'put' ? done : found(node.state.values[operation.key]),
        );
      },
      {
        store: ({ state }, { message }) =>
          void Object.assign(state.values, { [message.key]: message.value }),
      },
    );
    const script = '0 ms link n1>n2 latency 300 ms\n10 ms c1 put x=1 to n1';
    expect(verdictOf(relay, script, '200 ms')).toMatchObject({
      kind: 'undecided',
      pending: expect.stringContaining('only a message from n1 to n2 has it'),
    });
    expect(verdictOf(relay, script).kind).toBe('holds');
  });
});

it('shows the stored fields of a crashed server, and not what its recovery would make of them', () => {
  const coordinator = define(
    { log: [], votes: 0 },
    {
      durable: ['log'],
      start: ({ state }) => void (state.log.length > 0 && state.log.push('abort')),
    },
    ({ state }) => void Object.assign(state, { log: ['begin'], votes: 1 }),
  );
  const run = play(coordinator, '10 ms c1 put x=1 to n1\n100 ms crash n1', '101 ms');
  expect(storedCopiesAt(run, 'n1').copies.map(({ label }) => label)).toEqual(['log=[begin]']);
});
