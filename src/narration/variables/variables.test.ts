import { describe, expect, it } from 'vitest';
import { parseListing } from '../../kit/algorithm/parse.ts';
import { defineProtocol, show } from '../../kit/internal.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { fieldRows } from '../../session/variables/field-rows.ts';
import { loadVariableReader } from '../../session/variables/load-reader.ts';
import { variableDeclarationsOf } from './declarations.ts';
import { changedVariables } from './reader.ts';
import { valueToDisplayRow } from './rows.ts';
import { flattenPhrase } from './values.ts';
import { serverVariablesViewModel } from './view.ts';

const chipText = ({ epoch, index, label, state }) =>
  `[${[index, epoch, label, state].filter(Boolean).join(' ')}]`;

/** Writes a chip in brackets, and a marked item between asterisks. */
const rowText = ({ items }) =>
  items
    .map(({ isChanged, peer, pieces, was }) => {
      const text = pieces.map((piece) => (piece.label ? chipText(piece) : piece)).join('');
      return (peer ? `${peer}: ` : '') + (isChanged ? `*${was ? `${was} → ` : ''}${text}*` : text);
    })
    .join(', ');

const boxesOf = ({ boxes }) =>
  Object.fromEntries(
    boxes.map(({ rows, storage }) => [
      storage,
      Object.fromEntries(rows.map((row) => [row.name, rowText(row)])),
    ]),
  );

/** Plays a story up to the last step in which a server changes a variable. */
const atLastChange = async (id, story, node, name) => {
  const protocol = typeof id === 'string' ? await loadProtocol(id) : id;
  const reader = await loadVariableReader(protocol);
  const run = storyRun(protocol, story);
  const step = [...run.records.between(0, run.eventCount)].findLast(
    (record) =>
      record.node === node &&
      changedVariables(reader, record.before, record.after).some((each) => each.name === name),
  );
  run.seekToEvent(step.index + 1);
  return {
    run,
    step,
    view: (shown = step) => serverVariablesViewModel(reader, run.world.node(node), shown),
  };
};

const election = (nodes = 3) =>
  `# (ends 140 ms)\nwith nodes ${nodes}, clients 1\n1 ms fire electionTimeout of n1`;

describe('a step of the paper', () => {
  it('gives Raft’s new leader nextIndex = last log index + 1 and matchIndex = 0 (Figure 2), and a no-op (§8)', async () => {
    const { view } = await atLastChange('raft', `${election()}, crash n3`, 'n1', 'leader');
    expect(boxesOf(view())).toEqual({
      disk: { currentTerm: '1', votedFor: 'n1', log: '*[1 term 1 no-op held]*' },
      memory: {
        leader: '*none → n1*',
        votes: 'n1, *n2*',
        commitIndex: '0',
        lastApplied: '0',
        store: 'empty',
        nextIndex: 'n2: *1*, n3: *1*',
        matchIndex: 'n2: 0, n3: 0',
      },
    });
  });

  it('stores the proposal that a Paxos acceptor accepts beside its promise (§2.2, phase 2b; §2.5)', async () => {
    const story =
      '# (ends 1 s)\nwith nodes 3, clients 1\n1 ms crash n3\n10 ms c1 propose tea to n1';
    const { view } = await atLastChange('paxos', story, 'n2', 'accepted');
    expect(boxesOf(view())).toMatchObject({
      disk: {
        promised: '1',
        accepted: expect.stringMatching(/^\*none → \(1, \[tea \w+\]\)\*$/),
        tried: '0',
      },
      memory: { ownValue: 'none', ballot: 'none', promises: 'empty' },
    });
  });

  // Bernstein, Hadzilacos and Goodman, §7.4: the yes record, here `prepare`, is in stable storage and names the write
  // locks, whose table is in main memory. `voted` is not in the book: it lets this model recognise a client's retry.
  it('logs the Yes vote of a participant in two-phase commit, which locks its key and applies nothing (BHG §7.4)', async () => {
    const story = '# (ends 1 s)\nwith nodes 3, clients 1\n10 ms c1 transaction b=1 c=1 to n1';
    const { view } = await atLastChange('two-phase-commit', story, 'n2', 'voted');
    expect(boxesOf(view())).toEqual({
      disk: { log: '*prepare c1#1 [b=1 locked]*' },
      memory: { store: 'empty', locks: '*b for c1#1*', voted: '*c1#1*' },
    });
  });

  it('logs a participant’s commit record on COMMIT, and then executes the commit (BHG §7.4, logging rule 5)', async () => {
    const story = '# (ends 1 s)\nwith nodes 3, clients 1\n10 ms c1 transaction b=1 c=1 to n1';
    const { view } = await atLastChange('two-phase-commit', story, 'n2', 'store');
    expect(boxesOf(view())).toMatchObject({
      disk: { log: 'prepare c1#1 [b=1 held], *commit c1#1 [b=1 applied]*' },
      memory: { store: '*[b=1 applied]*', locks: '*b for c1#1 → empty*' },
    });
  });

  it('keeps both of Dynamo’s concurrent versions, under a clock that covers both (§4.4)', async () => {
    const story =
      '# (ends 1 s)\nwith nodes 3, clients 2\n10 ms c1 put x=tea to n1\n200 ms c2 put x=milk to n2';
    const { view } = await atLastChange('dynamo', story, 'n3', 'items');
    expect(boxesOf(view())).toEqual({
      disk: {
        items: '*[x=tea applied] dot n1.1 [x=milk applied] dot n2.1, seen n1:1 n2:1*',
        counter: 'empty',
        name: 'n3',
      },
      memory: { requests: 'empty' },
    });
  });
});

describe('the disk', () => {
  it('marks the values that it is still writing, and a crash takes them back', async () => {
    const { run, view } = await atLastChange('raft', election(), 'n2', 'votedFor');
    expect(view().boxes[0].remark).toBe('underlined: still being written');
    expect(
      view()
        .boxes[0].rows.filter(({ items }) => items[0].isUnsaved)
        .map(({ name }) => name),
    ).toEqual(['currentTerm', 'votedFor']);
    run.intervene({ kind: 'kill', node: 'n2' });
    expect(boxesOf(view(null)).disk).toEqual({
      currentTerm: '*1 → 0*',
      votedFor: '*n1 → none*',
      log: 'empty',
    });
    expect(view(null).boxes[0].remark).toContain('losses are marked');
    expect(view(null).boxes.map(({ isLost }) => isLost)).toEqual([false, true]);
  });

  it('comes back in a restart, which marks what the memory has lost', async () => {
    const { run, step, view } = await atLastChange('raft', election(), 'n1', 'commitIndex');
    run.intervene({ kind: 'kill', node: 'n1' });
    run.intervene({ kind: 'restart', node: 'n1' });
    run.advanceTo(run.nowMicros);
    const restarted = view({
      before: step.after,
      after: run.world.node('n1').state,
      isRestart: true,
    });
    expect(restarted.boxes[0].remark).toBe('read back');
    expect(boxesOf(restarted)).toMatchObject({
      disk: { currentTerm: '1', log: '[1 term 1 no-op held]' },
      memory: { commitIndex: '*1 → 0*', leader: '*n1 → none*' },
    });
  });

  it('holds the groups of a crashed Multi-Raft server, which only its start handler rebuilds', async () => {
    const { run, view } = await atLastChange(
      'multi-raft',
      '# (ends 1 s)\nwith nodes 3',
      'n1',
      'raft',
    );
    run.intervene({ kind: 'kill', node: 'n1' });
    expect(boxesOf(view(null)).disk.raft).toMatch(/G1: term [1-9]/);
  });
});

describe('a user’s protocol', () => {
  const counter = defineProtocol({
    id: 'counter',
    initialState: () => ({ count: 0 }),
    start: (node) => node.setTimer('tick', 1_000),
    states: {
      running: {
        tick(node) {
          node.state.count += 1;
        },
      },
    },
    algorithm: 'durable\n  count := 0',
    stories: '# playground: Counting (ends 1 s)\nIt counts.\nwith nodes 2',
  });
  const withFields = (fields) => ({
    ...counter,
    describeNode: (state) => ({ ...counter.describeNode(state), fields: fields(state.context) }),
  });

  it.each([
    ['its state', counter, 'count'],
    ['its own fields', withFields(({ count }) => [{ name: 'ticks', value: `${count}` }]), 'ticks'],
    ['its context if it has no fields', withFields(() => []), 'count'],
  ])('shows %s, and claims nothing about the disk', async (_, protocol, name) => {
    const { run, view } = await atLastChange(protocol, '# (ends 1 s)\nwith nodes 2', 'n1', name);
    expect(boxesOf(view())).toEqual({ unknown: { [name]: '*0 → 1*' } });
    run.intervene({ kind: 'kill', node: 'n1' });
    expect(view(null).boxes).toMatchObject([{ isLost: false, remark: 'before the crash' }]);
  });
});

it('has a reader beside the pseudocode of every built-in protocol', () => {
  const folders = (files) => Object.keys(files).map((path) => path.split('/')[3]);
  expect(folders(import.meta.glob('../../protocols/*/teaching/variables.ts'))).toEqual(
    folders(import.meta.glob('../../protocols/*/teaching/pseudocode.ts')),
  );
});

it('finds each name of a declaration, with its own clause of the comment', () => {
  const listing = parseListing(`durable
  a[k], b := 0; (c, d) := none  // first; second
volatile
  if this is a restart then (c, e) := none
  f[]  @part retries`);
  expect(variableDeclarationsOf(listing).map(Object.values)).toEqual([
    ['a', 'disk', 'first', false],
    ['b', 'disk', 'first', false],
    ['c', 'disk', 'second', false],
    ['d', 'disk', 'second', false],
    ['f', 'memory', null, true],
  ]);
});

it.each([
  ['a repeated item', ['a'], ['a', 'a'], ['a']],
  ['nothing when the head of a queue leaves', ['a', 'b'], ['b'], []],
  ['the new end of a long list', [...Array(500).keys()], [...Array(501).keys()], ['500']],
  ['no item that an insertion has shifted', [...Array(500).keys()], [-1, ...Array(500).keys()], []],
])('marks %s', (_, before, after, marked) => {
  const { items } = valueToDisplayRow(flattenPhrase, show.items(after), show.items(before));
  expect(items.filter(({ isChanged }) => isChanged).flatMap(({ pieces }) => pieces)).toEqual(
    marked,
  );
});

it('names the one item that has left a list, and counts several', () => {
  const removed = (before) =>
    valueToDisplayRow(flattenPhrase, show.items(['c']), show.items(before)).removed;
  expect(
    [
      ['b', 'c'],
      ['a', 'b', 'c'],
    ].map(removed),
  ).toEqual(['b', '2 items']);
});

it('lists the peers of a cluster that is too large for a table', async () => {
  const { view } = await atLastChange('raft', election(9), 'n1', 'leader');
  expect(view().peers).toEqual([]);
  expect(boxesOf(view()).memory.matchIndex).toMatch(/^n2: 0, .* n9: 0$/);
});

it('draws a message’s entries like the log, and its numbers as text', async () => {
  const { run, step } = await atLastChange('raft', election(), 'n2', 'log');
  const { message } = step.message;
  const fields = ['term', 'entries'].map((name) => ({ name, value: message[name] }));
  const rows = fieldRows(run.protocol, fields, run.protocol.carriedCopies(message));
  expect(rows.map(rowText)).toEqual(['1', '[1 term 1 no-op held]']);
});
