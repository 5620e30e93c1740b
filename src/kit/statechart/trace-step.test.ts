import { expect, it } from 'vitest';
import { assign, setup } from 'xstate';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { defineProtocol } from '../protocol/define-protocol.ts';
import { createTracer } from './trace-step.ts';

/** Returns each step of n1 as the action that it took and the actions in its trace. The choice has no other effect. */
const traceChoices = (isHeads: (node: never) => boolean, script: readonly object[] = []) => {
  const choose = [{ guard: 'isHeads', actions: 'heads' }, { actions: 'tails' }];
  const machine = setup({
    guards: { isHeads: ({ context }) => isHeads(context.node) },
    actions: { heads: assign({ last: 'heads' }), tails: assign({ last: 'tails' }) },
  }).createMachine({
    context: ({ input }) => ({ node: input.node, last: null }),
    initial: 'waiting',
    on: { ping: choose },
    states: {
      waiting: {
        entry: ({ context }) => context.node.broadcast({ type: 'ping' }),
        after: { 30: choose.map((each) => ({ ...each, target: 'waiting', reenter: true })) },
      },
    },
  });
  const protocol = defineProtocol({ id: 'coin', machine });
  const run = Run.start(protocol, { ...protocol.scenarios[0].scenario, nodes: 2, script });
  run.advanceTo(seconds(1));
  const trace = createTracer(protocol.machine);
  return [...run.records]
    .filter(({ kind, node }) => node === 'n1' && (kind === 'timer' || kind === 'deliver'))
    .map((record) => ({ taken: record.after.context.last, traced: trace(record)?.actions.join() }));
};

const setClock = (atMicros: number, rate: number) => ({
  atMicros,
  intervention: { kind: 'setClock', node: 'n1', rate },
});

it.each([
  ['chance', (node) => node.random() % 2 === 0, []],
  [
    'a clock that changes its rate',
    (node) => node.now % 7 < 3,
    [setClock(1, 1.3), setClock(5e5, 1)],
  ],
])('traces the transition that was taken, if its guard reads %s', (_, isHeads, script) => {
  const steps = traceChoices(isHeads, script);
  expect(new Set(steps.map(({ taken }) => taken)).size).toBe(2);
  expect(steps.map(({ traced }) => traced)).toEqual(steps.map(({ taken }) => taken));
});
