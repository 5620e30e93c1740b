import { describe, expect, it } from 'vitest';
import { milliseconds } from '../../../sim/data/time.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import { listPlaygroundSteps, loadProtocolWithCodeMap } from './compare-marks.testing.ts';

/** Runs a file for 100 ms. Returns the steps of n1, each with its marks and their texts. */
const follow = async (source: string, settings: object = {}) => {
  const [protocol, map] = await loadProtocolWithCodeMap(source);
  const textOf = (range) => range && map.source.slice(range.from, range.to);
  const stepOf = (record: EventRecord) => {
    const marks = map.marksOf(record)?.map((mark) => ({
      ...mark,
      text: textOf(mark.place),
      defined: textOf(mark.definition),
    }));
    return { record, marks, brief: marks?.map(({ kind, text }) => `${kind} ${text}`) };
  };
  const steps = listPlaygroundSteps(protocol, settings, milliseconds(100)).filter(
    ({ node }) => node === 'n1',
  );
  return { map, textOf, steps: steps.map(stepOf) };
};

const at = (millis: number, intervention: object) => ({
  atMicros: milliseconds(millis),
  intervention: { node: 'n1', ...intervention },
});

const send = (...names: string[]) => ({
  script: names.map((name, index) => at(index + 1, { kind: 'processEvent', name })),
});

const machineFile = (config: string, implementations = '', members = ''): string => `
import { and, assign, not, or, raise, setup } from 'xstate';
import { anyMessage, defineProtocol, quorum, update, when } from 'quorate';
const isBig = ({ context }) => context.n > 9;
const machine = setup({ ${implementations} }).createMachine({
  context: ({ input }) => ({ node: input.node, n: 0, votes: ['n1', 'n2', 'n2'] }),
  ${config}
});
export default defineProtocol({ id: 'followed', machine, ${members} });`;

describe('a false guard', () => {
  const guards = `guards: {
    yes: () => true,
    big: ({ context }) => {
      const { n } = context; // the count
      return n > 5 && // at least
        n < 9;
    },
    isNewer: when(anyMessage, (my, { term }) => term > my.n),
    everyone: quorum('votes', 'all'),
    canLead: and(['yes', quorum('votes', 3), 'big']),
    cannotLead: and(['big', 'everyone']),
  }`;
  const count = [{ list: 'votes', have: 2, needed: 3 }];
  const cases = [
    ['({ context }) => context.n === 7', { name: null, condition: 'context.n === 7' }],
    ['isBig', { text: 'guard: isBig', condition: 'context.n > 9' }],
    [
      "'big'",
      { name: 'big', condition: 'n > 5 && n < 9', defined: expect.stringMatching(/^big: /) },
    ],
    ["and(['yes', and(['yes', 'big']), isBig])", { text: "'big'", name: 'big' }],
    ["not('yes')", { name: 'not yes', condition: '!(true)' }],
    ["or(['big', isBig])", { name: 'big or …', condition: '(n > 5 && n < 9) || context.n > 9' }],
    ["'isNewer'", { condition: 'the event is a message from a server' }],
    ["quorum('votes', 3)", { name: '3 votes', condition: "quorum('votes', 3)", quorums: count }],
    ["and(['yes', 'everyone'])", { text: "'everyone'", quorums: count }],
    ["or(['big', 'everyone'])", { quorums: count }],
    ["'canLead'", { name: 'canLead', defined: "quorum('votes', 3)", quorums: count }],
    ["'cannotLead'", { name: 'cannotLead', condition: 'n > 5 && n < 9', quorums: [] }],
  ] as const;

  it('has its name, its condition and its count, and only the deciding operand is marked', async () => {
    const list = cases.map(([guard]) => `{ guard: ${guard} }`).join(',\n');
    const config = `on: { go: [${list}, { guard: quorum('votes') }] }`;
    const { steps } = await follow(machineFile(config, guards), send('go'));
    expect(steps[1].marks).toMatchObject([
      ...cases.map(([, mark]) => ({ kind: 'false', ...mark })),
      { kind: 'true', quorums: [{ list: 'votes', have: 2, needed: 2 }] },
      { kind: 'taken' },
    ]);
  });

  it('is followed by each part of the guard that held', async () => {
    const config = `on: { go: { guard: and(['yes', not('big'), or(['big', 'yes']), or([isBig, () => 1 < 2])]) } }`;
    const { steps } = await follow(machineFile(config, guards), send('go'));
    const yes = { kind: 'true', name: 'yes', condition: 'true', defined: 'yes: () => true' };
    expect(steps[1].marks).toMatchObject([
      yes,
      { kind: 'true', name: 'not big', text: "not('big')" },
      yes,
      { kind: 'true', name: null, condition: 'context.n > 9 || 1 < 2' },
      { kind: 'taken' },
    ]);
  });

  it('has the value that it read, if the step went on to change it', async () => {
    const add = 'assign({ n: ({ context }) => context.n + 1 })';
    const config = `on: {
      go: { actions: [${add}, raise({ type: 'again' })] },
      again: [{ guard: ({ context }) => context.n + context.votes.length > 9 }, { actions: ${add} }],
    }`;
    const { steps } = await follow(machineFile(config), send('go'));
    expect(steps[1].record.after.context.n).toBe(2);
    expect(steps[1].marks.find(({ kind }) => kind === 'false').read).toEqual({ n: '1' });
  });
});

it('marks the states that ignore an event, and a false always only after a change', async () => {
  const config = `initial: 'always', states: {
    always: { always: { guard: isBig, target: 'end' },
      on: { no: { guard: () => false }, add: { actions: [update((my) => { my.n++; }), raise({ type: 'lost' })] }, stop: 'end' } },
    end: { type: 'final' },
  }`;
  const { steps } = await follow(machineFile(config), send('no', 'add', 'stop', 'add'));
  const summaries = steps.map(({ marks }) => marks.map(({ kind, name }) => name ?? kind).join());
  expect(summaries).toEqual(['false', 'false,always', 'taken,false', 'taken', 'end']);
});

it('marks a restart with what was on the disk, and named actions at their definitions', async () => {
  const config = `initial: 'a', states: {
    a: { entry: 'add', exit: [], always: [{ guard: ({ context }) => context.n > 1, target: 'b' }, 'c'] }, b: {}, c: {},
  }`;
  const add = 'add: update((my) => { my.n++; })';
  const { map, steps, textOf } = await follow(
    machineFile(config, `actions: { ${add} }`, "durable: ['n']"),
    { script: [at(50, { kind: 'kill' }), at(60, { kind: 'restart' })] },
  );
  const entry = ["ran entry: 'add'", `action ${add}`];
  expect(steps.map(({ brief }) => brief)).toEqual([
    [...entry, 'false guard: ({ context }) => context.n > 1', "taken 'c'"],
    [
      ...entry,
      'true guard: ({ context }) => context.n > 1',
      "taken { guard: ({ context }) => context.n > 1, target: 'b' }",
    ],
  ]);
  expect(map.actions.map(textOf)).toEqual(["entry: 'add'", add]);
  expect(map.transitions).toHaveLength(2);
});

it('marks a change of peers', async () => {
  const config = `on: { peersChanged: [{ guard: ({ context, event }) => event.peers.length + context.node.peers.length < 6 }, {}] }`;
  const { steps } = await follow(machineFile(config, '', "cluster: { membership: 'open' }"), {
    script: [at(5, { kind: 'addNode', node: 'n4' })],
  });
  expect(steps[1].record.kind).toBe('peersChanged');
  expect(steps[1].marks.map(({ kind }) => kind)).toEqual(['false', 'taken']);
});

describe('after the run has interfered', () => {
  const guard =
    "({ context }) => context.n.toFixed(context.n).length < 3 && context.node.ruleEnabled('followed/on')";
  const source = machineFile(
    `on: { go: [{ guard: ${guard}, actions: 'ping' }, { actions: 'ping' }] }`,
    "actions: { ping: ({ context }) => context.node.send('n2', { type: 'ping' }) }",
    `rules: defineRules('followed', citing('A paper'), { on: { title: 'On', section: '§1', claim: 'It is on.' } }),
    byzantine: { behaviours: { mute: { does: 'sends nothing', change: () => [] } } }`,
  ).replace('anyMessage,', 'citing, defineRules,');
  const go = at(9, { kind: 'processEvent', name: 'go' });

  it.each([
    ['a Byzantine server', { script: [at(1, { kind: 'betray', behaviour: 'mute' }), go] }, 'true'],
    [
      'a corrupted variable',
      { script: [at(1, { kind: 'corrupt', variable: 'n', value: 7 }), go] },
      'false',
    ],
    [
      'a switched rule',
      { script: [go], rulesOff: ['followed/on'], rulesOffFromMicros: 5_000 },
      'false',
    ],
    [
      'an abandoned step',
      { script: [at(1, { kind: 'corrupt', variable: 'n', value: 200 }), go] },
      undefined,
    ],
  ])('marks what really ran, for %s', async (_, settings, kind) => {
    const { steps } = await follow(source, settings);
    expect(steps[1].marks?.[0].kind).toBe(kind);
  });
});

it('marks the branch that ran in a handler, also within one line', async () => {
  const source = `import { defineProtocol } from 'quorate';
function go(node) {
  node.state.n += 1
  if (node.state.n === 1) return;
  else if (node.state.n === 2) { node.note('two'); } else {
    node.note(
      'more');
  }
  for (const peer of node.peers.slice(9)) node.send(peer, { type: 'go' });
  switch (node.state.n) { case 2: break; default: node.state.n = 0; }
}
export default defineProtocol({ id: 'followed', initialState: () => ({ n: 0 }),
  start(node) { for (const millis of [1, 2, 3]) node.setTimer('go' + millis, millis * 1000); node.setTimer('plain', 9000); },
  states: { running: { go1: go, go2: go, go3: go, plain(node) { node.state.n = 5; } } } });`;
  const { steps } = await follow(source);
  const branches = steps.map(({ marks }) =>
    marks.flatMap(({ kind, text }) => (kind === 'branch' ? text : [])),
  );
  const first = ['node.state.n += 1', 'if (node.state.n === 1)'];
  const second = 'if (node.state.n === 2) {';
  const last = ['for (const peer of node.peers.slice(9))', 'switch (node.state.n) {'];
  expect(branches.slice(1)).toEqual([
    [...first, 'return;'],
    [...first, second, "node.note('two');", ...last, 'break;'],
    [...first, second, "node.note(\n      'more');", ...last, 'node.state.n = 0;'],
    [],
  ]);
});

it('marks the branch that ran in an action, but not in a guard', async () => {
  const config = `on: { go: { guard: () => { if (Date) return true; }, actions: ['named', assign({ n: () => { if (!Date) return 1; return 2; } })] } }`;
  const actions = 'actions: { named: update((my) => { if (my.n > 0) my.n = 8; }) }';
  const { steps } = await follow(machineFile(config, actions), send('go'));
  expect(steps[1].brief.slice(3)).toEqual([
    'branch if (!Date)',
    'branch return 2;',
    'branch if (my.n > 0)',
  ]);
});

it('shows no marks for a note that only looks like a report', async () => {
  const note =
    "context.node.note('', { id: 'xstate.trace', data: { report: '{ \"visit\": 1 }' } })";
  const { steps } = await follow(machineFile(`entry: ({ context }) => ${note}`));
  expect(steps[0].marks).toBeUndefined();
});
