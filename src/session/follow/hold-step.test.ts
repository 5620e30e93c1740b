import { expect, it } from 'vitest';
import { assign, defineProtocol, setup } from '../../kit/index.ts';
import { createVariableReader } from '../../narration/variables.ts';
import { Run } from '../../sim/run/run.ts';
import { createStepChooser } from './choose-step.ts';
import { keepStepOnScreen } from './hold-step.ts';

/** Ticks every 10 ms without a change, counts at 25 ms and moves at 45 ms. */
const machine = setup({}).createMachine({
  context: ({ input }) => ({ node: input.node, count: 0 }),
  type: 'parallel',
  states: {
    clock: {
      initial: 'ticking',
      states: { ticking: { after: { 10: { target: 'ticking', reenter: true } } } },
    },
    oven: {
      initial: 'cold',
      states: { cold: { after: { 25: { actions: assign({ count: 1 }) }, 45: 'hot' } }, hot: {} },
    },
  },
});

const start = () => {
  const protocol = defineProtocol({ id: 'oven', machine });
  const scenario = {
    protocol: 'oven',
    seed: 1,
    nodes: 2,
    clients: [],
    script: [],
    untilMicros: 1e6,
  };
  const run = Run.start(protocol, scenario);
  const chooser = createStepChooser(run, createVariableReader(protocol), null);
  let held = null;
  /** Returns the time in ms of the step that is shown at a time. */
  const show = (atMillis: number, view = {}): number | null => {
    run.seekTo(atMillis * 1_000);
    const whole = { hasAside: false, isGliding: false, isOfNode: false, isPlaying: true, ...view };
    held = keepStepOnScreen(run, chooser, held, whole);
    expect(keepStepOnScreen(run, chooser, held, whole)).toBe(held);
    return held.record && Math.round(held.record.atMicros / 1_000);
  };
  const markRead = (): void => {
    held = { ...held, isRead: true };
  };
  show(12, { isPlaying: false });
  return { markRead, run, show };
};

it('keeps a step during Play until it is read, and then prefers a move to a changed variable to a routine step', () => {
  const { markRead, show } = start();
  expect([show(32), show(52), show(72)]).toEqual([25, 25, 25]);
  markRead();
  expect(show(82)).toBe(45);
  markRead();
  expect(show(92)).toBe(90);
});

it('leaves Play’s step on screen at a pause, until the run moves', () => {
  const { show } = start();
  const paused = { isPlaying: false };
  expect([show(52), show(63, paused), show(63, paused), show(64, paused)]).toEqual([
    45, 45, 45, 60,
  ]);
});

it('shows none of the steps that Next passes on its way', () => {
  const { show } = start();
  expect([show(32, { isGliding: true }), show(52, { isPlaying: false })]).toEqual([10, 50]);
});

it('drops a held step at an action, and when the run goes back before it', () => {
  const { run, show } = start();
  expect([show(52), show(22)]).toEqual([45, 0]);
  run.intervene({ kind: 'kill', node: 'n1' });
  expect([show(23), show(33)]).toEqual([null, 25]);
});
