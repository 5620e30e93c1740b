import fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  assign,
  cancel,
  createActor,
  createMachine,
  emit,
  enqueueActions,
  fromPromise,
  raise,
  SimulatedClock,
  sendTo,
  spawnChild,
} from 'xstate';
import { stateValueOf } from '../../sim/machine/statechart.ts';
import { Run } from '../../sim/run/run.ts';
import { checkedDriver } from '../../sim/testing/checked-driver.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { defineProtocol } from '../protocol/define-protocol.ts';
import { done } from '../replica/outcomes.ts';
import { differenceWarnings } from './differences.ts';
import { randomDelay } from './random-delay.ts';

const start = (config: object, { options = {}, scenario = {} } = {}): Run => {
  const protocol = defineProtocol({ id: 'chart', machine: createMachine(config), ...options });
  return Run.start(
    protocol,
    { ...protocol.scenarios[0].scenario, nodes: 2, ...scenario },
    { driverFor: checkedDriver },
  );
};
const stateAt = (run: Run, millis: number, id = 'n1') => {
  run.advanceTo(millis * 1000);
  return run.world.node(id).state;
};
const record = (label: string) =>
  assign({ trace: ({ context, event }) => `${context.trace} ${label}${event.size ?? ''}` });

const player = {
  context: { trace: '' },
  type: 'parallel',
  states: {
    power: {
      initial: 'on',
      states: {
        on: {
          initial: 'idle',
          exit: record('exit'),
          on: { flip: 'off.idle' },
          onDone: 'off',
          states: {
            idle: { on: { go: 'busy' } },
            busy: {
              entry: record('busy'),
              after: { 23: 'end' },
              on: { go: { target: 'busy', reenter: true } },
            },
            end: { type: 'final' },
            last: { type: 'history' },
          },
        },
        off: { initial: 'idle', states: { idle: {} }, on: { flip: 'on.last', go: 'on' } },
      },
    },
    alarm: {
      initial: 'quiet',
      on: {
        later: { actions: raise({ type: 'ring', size: 7 }, { delay: 35 }) },
        arm: { actions: [cancel('bell'), raise({ type: 'ring' }, { delay: 15, id: 'bell' })] },
        'stop.*': { actions: [cancel('bell'), record('stop')] },
        ring: { target: '.deciding', actions: record('ring') },
      },
      states: {
        quiet: {},
        deciding: {
          always: [
            { guard: ({ context }) => context.trace.length % 2 === 0, target: 'loud' },
            'quiet',
          ],
        },
        loud: { after: { 23: { target: 'quiet', actions: raise({ type: 'go' }) } } },
      },
    },
  },
};

it('passes through the same states as an XState actor, also after a rewind', () => {
  const types = fc.constantFrom('go', 'flip', 'later', 'arm', 'stop.now', 'unknown');
  fc.assert(
    fc.property(fc.array(types, { minLength: 8, maxLength: 12 }), (events) => {
      const config = {
        ...player,
        entry: events.map((type, index) => raise({ type }, { delay: 10 * (index + 1) })),
      };
      const clock = new SimulatedClock();
      const actor = createActor(createMachine(config), { clock }).start();
      const run = start(config);
      for (let millis = 1; millis <= 200; millis++) {
        clock.increment(1);
        const state = stateAt(run, millis);
        const { context, value } = actor.getSnapshot();
        expect([stateValueOf(state), state.context.trace]).toEqual([value, context.trace]);
      }
      const end = stateAt(run, 200);
      run.seekTo(50_000);
      expect(stateAt(run, 200)).toEqual(end);
    }),
    { numRuns: 10, seed: 1 },
  );
});

it('takes the role from the first region, with its path if the name is ambiguous', () => {
  expect(stateAt(start(player), 0).value).toBe('power-on-idle');
  expect(stateAt(start({}), 0).value).toBe('running');
});

it('restores durable fields before the first guard, and forgets the others', () => {
  const script = ['kill', 'restart'].map((kind, index) => ({
    atMicros: 100_000 + index,
    intervention: { kind, node: 'n1' },
  }));
  const run = start(
    {
      context: { hasVoted: false, count: 0 },
      initial: 'ready',
      states: {
        ready: {
          always: { guard: ({ context }) => context.hasVoted, target: 'uncertain' },
          after: { 10: { target: 'voted', actions: assign({ hasVoted: true, count: 1 }) } },
        },
        voted: {},
        uncertain: { entry: assign({ sinceMicros: ({ context }) => context.node.now }) },
      },
    },
    { options: { durable: ['hasVoted'] }, scenario: { script } },
  );
  expect(stateAt(run, 99).value).toBe('voted');
  expect(stateAt(run, 101)).toMatchObject({
    value: 'uncertain',
    context: { count: 0, sinceMicros: 100_001 },
  });
});

it('draws different numbers for each server and seed as it starts', () => {
  const config = { entry: assign({ drawn: ({ context }) => context.node.random() }) };
  const drawn = [1, 2, 1].flatMap((seed) =>
    ['n1', 'n2'].map((id) => stateAt(start(config, { scenario: { seed } }), 0, id).context.drawn),
  );
  expect(new Set(drawn).size).toBe(4);
});

it('tells a message from a timer of the same name', () => {
  const run = start({
    context: { trace: '' },
    entry: ({ context }) => context.node.broadcast({ type: 'after500', size: 3 }),
    on: { after500: { actions: record('message') } },
    after: { 500: { actions: record('timer') } },
  });
  expect(stateAt(run, 600).context.trace).toBe(' message3 timer');
});

const child = fromPromise(async () => 1);

it.each([
  [/cannot use invoke.*replayed.*Use a nested/, { invoke: { src: child } }],
  [/cannot use spawn/, { on: { never: { actions: spawnChild(child) } } }],
  [/cannot use spawn/, { entry: assign({ child: ({ spawn }) => spawn(child) }) }],
  [/cannot use spawn/, { context: ({ spawn }) => ({ child: spawn(child) }) }],
  [/cannot use spawn/, { entry: enqueueActions(({ enqueue }) => enqueue.spawnChild(child)) }],
  [/node\.send/, { entry: sendTo('n2', { type: 'ping' }) }],
  [/node\.send/, { entry: ({ self }) => self.send({ type: 'ping' }) }],
  [/no listeners/, { entry: emit({ type: 'ping' }) }],
  [/cannot be async/, { entry: async () => {} }],
  [/nondeterministic/, { entry: assign({ drawn: () => Math.random() }) }],
  [/Unknown action "vote"/, { entry: 'vote' }],
  [/Unknown delay "soon"/, { after: { soon: {} } }],
  [/"node" is reserved/, { context: { node: 1 } }],
  [/entry action/, { context: ({ input }) => ({ drawn: input.node.random() }) }],
  [/self\.getSnapshot/, { entry: ({ self }) => self.getSnapshot() }],
  [
    /event\.from could be the sender/,
    {
      entry: ({ context }) => context.node.broadcast({ type: 'hi', from: 7 }),
      on: { hi: { guard: ({ event }) => event.from } },
    },
  ],
  [/Infinite loop/, { initial: 'a', states: { a: { always: 'b' }, b: { always: 'a' } } }],
])('refuses a machine with the advice %s', (advice, config) => {
  expect(() => stateAt(start(config), 50)).toThrow(advice);
});

it.each([
  ['on', { ping: 'done' }],
  ['ping', 'done'],
  ['ping', [{ target: 'done' }]],
  ['ping', assign({})],
  ['type', 'final'],
])('names the place where handlers use XState’s syntax: %s %o', (name, value) => {
  const states = { waiting: { [name]: value }, done: {} };
  expect(() => defineProtocol({ id: 'ping', initialState: () => ({}), states })).toThrow(
    new RegExp(`states.waiting.${name} must be a handler.*as "machine"`),
  );
});

it('matches an XState actor on random charts whose timers share names, or says what differs', () => {
  const name = fc.constantFrom('go', 'after20', 'after30');
  const target = fc.constantFrom('a', 'b', 'c');
  const action = fc.oneof(
    fc
      .tuple(name, fc.option(name, { nil: undefined, freq: 2 }), fc.constantFrom(27, 41))
      .map(([type, id, delay]) => raise({ type }, { id, delay })),
    name.map((id) => cancel(id)),
    fc.constant(assign({ trace: ({ context, self }) => context.trace + self.getSnapshot().value })),
  );
  const transition = fc.record({
    target,
    reenter: fc.boolean(),
    actions: fc.array(action, { maxLength: 2 }),
  });
  const state = fc.record({
    on: fc.dictionary(name, transition),
    after: fc.dictionary(fc.constantFrom('20', '30'), transition, { minKeys: 1 }),
  });
  let compared = 0;
  fc.assert(
    fc.property(fc.record({ a: state, b: state, c: state }), (states) => {
      const config = { context: { trace: '' }, initial: 'a', states };
      const run = start(config);
      const { context, value } = stateAt(run, 150);
      if (differenceWarnings([...run.records]).length > 0) return;
      const clock = new SimulatedClock();
      const actor = createActor(createMachine(config), { clock }).start();
      for (let millis = 0; millis < 150; millis++) clock.increment(1);
      expect(actor.getSnapshot()).toMatchObject({ value, context: { trace: context.trace } });
      compared += 1;
    }),
    { numRuns: 100, seed: 1 },
  );
  expect(compared).toBeGreaterThan(60);
});

const later = (id?: string) => raise({ type: 'go' }, { delay: 5, id });

it.each([
  [/cancel\("go"\)/, [later(), cancel('go')]],
  [/raise with the ID "one"/, [later('one'), later('one')]],
  [/^$/, [later('go'), cancel('go'), later('go')]],
])('names the difference from XState %s', (warning, entry) => {
  const run = start({ entry });
  stateAt(run, 50);
  expect(differenceWarnings([...run.records]).join()).toMatch(warning);
});

it('keeps a message’s fields named now and random', () => {
  const run = start({
    entry: ({ context }) => context.node.broadcast({ type: 'ping', now: 1, random: 2 }),
    on: { ping: { actions: assign({ seen: ({ event }) => [event.now, event.random] }) } },
  });
  expect(stateAt(run, 50).context.seen).toEqual([1, 2]);
});

it.each([[['stateValue']], [{ stateValue: 'always' }]])(
  'resumes a state that is durable as %o, with its history and timers but no entry action',
  (durable) => {
    const script = ['kill', 'restart'].map((kind, index) => ({
      atMicros: 100_000 + index,
      intervention: { kind, node: 'n1' },
    }));
    const states = {
      work: {
        initial: 'first',
        after: { 50: 'rest' },
        states: { first: { after: { 30: 'second' } }, second: {}, last: { type: 'history' } },
      },
      rest: {
        entry: record('rest'),
        after: { 80: 'work.last' },
        initial: 'calm',
        states: {
          calm: { always: { guard: ({ context }) => context.trace === '', target: 'recovering' } },
          recovering: {},
        },
      },
    };
    const run = start(
      { context: { trace: '' }, initial: 'work', states },
      { options: { durable }, scenario: { script } },
    );
    expect([99, 101, 179, 181].map((millis) => stateAt(run, millis).value)).toEqual([
      'calm',
      'recovering',
      'recovering',
      'second',
    ]);
  },
);

it('draws a random delay for each timer, and leaves the next timer fixed', () => {
  const machine = createMachine(
    { after: { timeout: {}, 500: {} } },
    { delays: { timeout: randomDelay(150, 300) } },
  );
  const run = start({}, { options: { machine }, scenario: { nodes: 9 } });
  const millisOf = (timer: string) =>
    serverIds(run.scenario).map(
      (id) => run.world.node(id).timers.find(({ name }) => name === timer).firesAtMicros / 1000,
    );
  expect(new Set(millisOf('timeout')).size).toBe(9);
  expect(millisOf('timeout').every((millis) => millis >= 150 && millis <= 300)).toBe(true);
  expect(new Set(millisOf('after500'))).toEqual(new Set([500]));
  expect(() => randomDelay(300, 150)).toThrow(/shortest and then the longest/);
});

it('lets a machine put off a client’s request with a delayed raise', () => {
  const run = start({
    initial: 'busy',
    states: {
      busy: {
        after: { 100: 'free' },
        on: { request: { actions: raise(({ event }) => event, { delay: 30 }) } },
      },
      free: {
        on: {
          request: { actions: ({ context, event }) => context.node.reply(event.request, done) },
        },
      },
    },
  });
  run.intervene({
    kind: 'operation',
    client: 'c1',
    operation: { kind: 'put', key: 'x', value: '1' },
  });
  run.advanceTo(200_000);
  expect(run.operations.map(({ outcome }) => outcome)).toEqual(['ok']);
});
