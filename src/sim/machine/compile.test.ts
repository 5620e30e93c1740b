import fc from 'fast-check';
import { expect, it } from 'vitest';
import { and, assign, createActor, createMachine, not, or, raise, sendTo, stateIn } from 'xstate';
import { CompileError, compile, type MachineDialect, takeStep, targetsOf } from './compile.ts';
import { compiledDriver } from './compiled.ts';
import { generalDriver } from './general.ts';

type Log = string[];
type Arguments = { context: { log: Log }; event: { type: string } };

const plain: MachineDialect<Log>['actionOf'] = ({ implementation }) =>
  typeof implementation === 'function' && !('resolve' in implementation)
    ? (log, event) => implementation({ context: { log }, event })
    : undefined;
const dialect: MachineDialect<Log> = {
  contextOf: (log) => ({ log }),
  guardOf: plain,
  actionOf: plain,
};

/** Guards fail once the log is this long, which ends every cycle of `always` and `raise`. */
const MAX_LOG = 150;
const hasRoom = ({ context }: Arguments): boolean => context.log.length < MAX_LOG;

const logging =
  (name: string) =>
  ({ context, event }: Arguments): number =>
    context.log.push(`${name} on ${event.type}`);

const eventType = fc.constantFrom('x.raised', 'y.raised', 'z');
// A guard logs its call too, and its result depends on everything that ran before it.
const simpleGuard = fc
  .integer({ min: 2, max: 5 })
  .map((period) => (args: Arguments) => logging(`guard ${period}`)(args) % period !== 0);
const guard = fc.oneof(
  simpleGuard,
  simpleGuard.map((each) => not(each)),
  fc.tuple(simpleGuard, simpleGuard).map(([one, other]) => or([not(one), and([one, other])])),
);
const actions = fc.array(
  fc.oneof(
    { weight: 5, arbitrary: fc.nat(99).map((number) => logging(`action ${number}`)) },
    eventType.map((type) => raise({ type })),
    fc.constant(
      raise(({ context }: Arguments) => ({
        type: context.log.length % 2 ? 'x.raised' : 'y.raised',
      })),
    ),
  ),
  { maxLength: 2 },
);

const STATES = 6;
const target = fc.integer({ min: 1, max: STATES }).map((index) => `#s${index}`);
const transition = fc.record(
  { guard: guard.map((each) => and([hasRoom, each])), target, reenter: fc.boolean(), actions },
  { requiredKeys: ['guard', 'actions'] },
);
const state = fc.record({
  parent: fc.nat(),
  entry: actions,
  exit: actions,
  on: fc.dictionary(eventType, fc.array(transition, { minLength: 1, maxLength: 2 })),
  always: fc.oneof({ weight: 5, arbitrary: fc.constant(undefined) }, transition),
});

/** A random tree of states. The first is the root, and each other has an earlier one as its parent. */
const chart = fc.array(state, { minLength: STATES + 1, maxLength: STATES + 1 }).map((states) => {
  const configOf = (index: number): object => {
    const { parent: _, ...own } = states[index];
    const children = states.flatMap(({ parent }, child) => (parent % child === index ? child : []));
    return {
      ...own,
      id: `s${index}`,
      initial: children.length > 0 ? `s${children.at(-1)}` : undefined,
      states: Object.fromEntries(children.map((child) => [`s${child}`, configOf(child)])),
    };
  };
  return createMachine({ ...configOf(0), context: () => ({ log: [] }) });
});

it('runs the same guards and actions as an XState actor, in the same order, on random charts', () => {
  fc.assert(
    fc.property(chart, fc.array(eventType, { minLength: 6 }), (machine, types) => {
      let table: ReturnType<typeof compile<Log>>;
      try {
        table = compile(machine, dialect);
      } catch (error) {
        expect(String(error)).toMatch(/re-enters the root|always without a new state/);
        return fc.pre(false);
      }
      const { leaves, start } = table;
      const actor = createActor(machine).start();
      const activeKey = () =>
        [...leaves].find(([, { state }]) => actor.getSnapshot().matches(state.path.join('.')))?.[0];
      // A starting actor defers its actions until its guards have run, so the start is compared without one.
      const actionExecutor = ({ exec, info, type }) => type === 'xstate.raise' || exec(info);
      const initial = machine.getInitialSnapshot({
        self: actor,
        system: actor.system,
        actionExecutor,
      });
      const first: Log = [];
      const key = takeStep(start.target, [start], first, { type: 'xstate.init' });
      expect(initial.matches(leaves.get(key).state.path.join('.'))).toBe(true);
      expect(first).toEqual(initial.context.log);
      const log: Log = [...actor.getSnapshot().context.log];
      for (const type of types) {
        const leaf = leaves.get(activeKey());
        actor.send({ type });
        expect(takeStep(leaf, leaf.on.get(type), log, { type })).toBe(activeKey());
        expect([
          leaf.state.key,
          ...Object.keys(targetsOf(leaf, leaf.on.get(type) ?? [])),
        ]).toContain(activeKey());
        expect(log).toEqual(actor.getSnapshot().context.log);
      }
    }),
    { seed: 1, numRuns: 150, endOnFailure: true },
  );
});

it('drives random flat machines with assign and effects as XState does', () => {
  const pure = fc.array(
    fc.constantFrom(
      assign(({ context }) => ({ count: (context.count * 3 + 1) % 101 })),
      { type: 'effects', params: ({ context }) => [context.count] },
      { type: 'effects', params: ['fixed'] },
    ),
    { maxLength: 2 },
  );
  const move = fc.record(
    {
      guard: fc.constantFrom(2, 3).map((params) => ({ type: 'isMultiple', params })),
      target: fc.constantFrom('a', 'b'),
      reenter: fc.boolean(),
      actions: pure,
    },
    { requiredKeys: [] },
  );
  const flat = fc.record({
    entry: pure,
    exit: pure,
    on: fc.dictionary(eventType, fc.array(move, { maxLength: 2 })),
  });
  fc.assert(
    fc.property(flat, flat, fc.array(eventType, { minLength: 6 }), (a, b, types) => {
      const machine = createMachine(
        { context: { count: 0 }, initial: 'a', states: { a, b } },
        {
          actions: { effects: () => {} },
          guards: { isMultiple: ({ context }, of) => context.count % of === 0 },
        },
      );
      const [compiled, general] = [
        compiledDriver(machine, generalDriver(machine)),
        generalDriver(machine),
      ].map((driver) => {
        let current = driver.start(undefined);
        return types.map((type) => {
          current = driver.step(current, { type });
          return [current.value, current.context, driver.effects];
        });
      });
      expect(compiled).toEqual(general);
    }),
    { seed: 1, numRuns: 100 },
  );
});

it.each([
  ['a parallel state', { type: 'parallel', states: { c: {}, d: {} } }],
  ['a final state', { type: 'final' }],
  ['a history state', { initial: 'c', states: { c: {}, d: { type: 'history' } } }],
  ['after or invoke', { after: { 5: 'b' } }],
  ['after or invoke', { invoke: { src: 'child' } }],
  ['a wildcard', { on: { '*': 'b' } }],
  ['stateIn', { on: { x: { guard: stateIn('b') } } }],
  ['raise with a delay', { entry: raise({ type: 'x' }, { delay: 5 }) }],
  ['the action xstate.sendTo', { entry: sendTo('other', { type: 'x' }) }],
  ['"misspelt", which is not a function', { on: { x: { guard: 'misspelt' } } }],
  ['two states named b', { initial: 'b', states: { b: {} } }],
  ['always without a new state', { always: { actions: () => {} } }],
])('refuses %s', (feature, a) => {
  const attempt = () => compile(createMachine({ initial: 'a', states: { a, b: {} } }), dialect);
  expect(attempt).toThrow(CompileError);
  expect(attempt).toThrow(`cannot use ${feature}`);
});

it('ends an endless cycle with an error', () => {
  const { start } = compile(
    createMachine({ initial: 'a', states: { a: { always: 'b' }, b: { always: 'a' } } }),
    dialect,
  );
  expect(() => takeStep(start.target, [start], [], { type: 'x' })).toThrow('does not come to rest');
});
