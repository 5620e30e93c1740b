import { expect, it } from 'vitest';
import { Run } from '../../sim/run/run.ts';
import { defineProtocol, invariant, ms } from '../index.ts';

const violationWith = (details, holds = () => false) => {
  const protocol = defineProtocol({
    id: 'labelled',
    initialState: () => ({ values: { x: '1' } }),
    states: { running: {} },
    invariants: [invariant('safe', holds, details)],
  });
  const run = Run.start(protocol, {
    protocol: 'labelled',
    nodes: 2,
    seed: 1,
    clients: [],
    script: [],
    untilMicros: ms(1),
  });
  run.advanceTo(ms(1));
  return run.broken[0].violation;
};
const fail = () => {
  throw new Error('Mistake');
};

it('adds a label and its evidence to an otherwise equal violation', () => {
  const [plain, at] = [violationWith({}), [{ node: 'n1', place: { kind: 'key', key: 'x' } }]];
  expect(Object.keys(plain)).toEqual(['nodes', 'sentence', 'details']);
  expect(violationWith({ label: 'Wrong value' })).toEqual({
    ...plain,
    label: 'Wrong value',
    at: [{ node: 'n2' }],
  });
  expect(violationWith({ label: ([{ id }]) => `Wrong at ${id}`, at: () => at })).toEqual({
    ...plain,
    label: 'Wrong at n1',
    at,
  });
});

it.each([7, {}, null, ' ', 'long '.repeat(20), fail, () => ({})])(
  'ignores the malformed label and evidence %#',
  (bad) => {
    const { at: _, ...found } = violationWith({ label: bad, at: bad });
    expect(found).toEqual(violationWith({}));
    expect(violationWith({ at: bad })).toEqual(found);
  },
);

it('keeps the usable part of a list of evidence, without repeats', () => {
  const places = [
    'x',
    null,
    { kind: 'key' },
    { kind: 'slot', name: {} },
    { kind: 'index', index: Infinity },
  ];
  const at = () => [null, 'n1', { node: 1 }, ...places.map((place) => ({ node: 'n1', place }))];
  expect(violationWith({ at }).at).toEqual([{ node: 'n1' }]);
});

it('does not name the harm if a lab’s predicate only threw an exception', () => {
  expect(violationWith({ label: 'Wrong value', blamesState: true }, fail).label).toBeUndefined();
});
