import { expect, it } from 'vitest';
import { layoutSequence } from './sequence.ts';

const steps = Array.from({ length: 14 }, () => 'prepare');
const diagram = {
  kind: 'sequence',
  lifelines: ['n1', 'n2'].map((label) => ({ label, outages: [] })),
  steps,
  remainingPhases: [],
  arrows: steps.map((_, step) => ({
    id: `n1>n2#${step}`,
    from: 'n1',
    to: 'n2',
    start: step + 0.1,
    end: step + 0.9,
    status: 'waiting',
    progress: 0.6,
    label: 'PREPARE',
    colour: 'done',
  })),
};

const countDrawn = (keepsSteps: boolean): number => {
  const { shapes } = layoutSequence({ ...diagram, keepsSteps }, { width: 400, height: 200 });
  return new Set(shapes.flatMap(({ subject }) => subject?.message ?? [])).size;
};

it('narrows the steps of a diagram that keeps them, and otherwise drops the earliest', () => {
  expect(countDrawn(true)).toBe(steps.length);
  expect(countDrawn(false)).toBeLessThan(steps.length);
});
