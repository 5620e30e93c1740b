import { describe, expect, it } from 'vitest';
import { defineProtocol, ms } from '../../kit/index.ts';
import { createVariableReader } from '../../narration/variables.ts';
import { Run } from '../../sim/run/run.ts';
import { findPreviousStep } from './find-step.ts';
import { variableChangePredicate } from './notable-steps.ts';

const protocol = defineProtocol({
  id: 'ticks',
  initialState: () => ({ ticks: 0, stored: 0, lost: 0, fixed: 0, list: Array(20).fill(0) }),
  durable: ['stored'],
  start: (node) => node.setTimer('tick', ms(1)),
  states: {
    running: {
      tick(node) {
        node.setTimer('tick', ms(1));
        node.state.ticks += 1;
        if (node.state.ticks !== 5 || node.incarnation > 0) return;
        node.state.stored = 1;
        node.state.lost = 1;
        node.state.list[0] = 1;
      },
    },
  },
});

const script = [
  { atMicros: ms(300), intervention: { kind: 'kill', node: 'n1' } },
  { atMicros: ms(310), intervention: { kind: 'restart', node: 'n1' } },
];

const lastChangeAt = (nowMillis, field, shown = protocol) => {
  const run = Run.start(shown, { ...protocol.scenarios[0].scenario, clients: [], script });
  run.advanceTo(ms(400));
  run.seekTo(ms(nowMillis));
  const search = findPreviousStep(
    run,
    variableChangePredicate(run, createVariableReader(shown), 'n1', field),
    run.eventCount,
  );
  let step = search.next();
  while (!step.done) step = search.next();
  return [step.value.node, step.value.kind, step.value.atMicros / 1_000];
};

describe('the last change of a field', () => {
  it.each([
    ['is the latest up to the moment shown', 100, 'ticks', 'timer', 100],
    ['may be many events back', 290, 'lost', 'timer', 5],
    ['may be in a part that the inspector leaves out', 290, 'list', 'timer', 5],
    ['is before the crash of a server that is down', 305, 'lost', 'timer', 5],
    ['is the restart that lost the value', 400, 'lost', 'start', 310],
    ['is not the restart that kept the value', 400, 'stored', 'timer', 5],
    ['is the start if it never changed', 400, 'fixed', 'start', 0],
  ])('%s', (_, nowMillis, field, kind, atMillis) => {
    expect(lastChangeAt(nowMillis, field)).toEqual(['n1', kind, atMillis]);
  });

  it('follows the fields that a protocol describes itself', () => {
    const describeNode = (state) => ({
      ...protocol.describeNode(state),
      fields: [{ name: 'tens', value: `${Math.floor(state.context.ticks / 10)}` }],
    });
    const described = { ...protocol, listsVariables: undefined, describeNode };
    expect(lastChangeAt(27, 'tens', described)).toEqual(['n1', 'timer', 20]);
  });
});
