import { expect, it } from 'vitest';
import { scenarioOf } from '../../protocols/testing/scenario-runs.ts';
import { Run } from '../../sim/run/run.ts';
import { defineProtocol } from '../index.ts';
import { describeAnyMessage } from './defaults.ts';
import { describeAnyNode } from './describe-node.ts';
import type { StateFields } from './state-fields.ts';

const log = [
  { term: 1, operation: { kind: 'put', key: 'x', value: '1' } },
  { term: 1, key: 'y', value: 2 },
  { term: 3, command: 'go' },
  { term: 3, operation: null },
];

const start = (fields: StateFields) => {
  const protocol = defineProtocol<{ state: Record<string, unknown>; message: never }>({
    id: 'mine',
    initialState: () => ({ currentTerm: 3, entries: log, committed: 2 }),
    states: { follower: {} },
    presentation: { fields },
  });
  return Run.start(protocol, scenarioOf(protocol, 'playground'));
};

it('describes a term, a log and its committed part from the names of their fields', async () => {
  const { protocol, world } = start({
    term: 'currentTerm',
    log: 'entries',
    commitIndex: 'committed',
  });
  expect(protocol.describeNode(world.node('n1').state)).toMatchObject({
    epoch: 3,
    logLength: 4,
    committedLength: 2,
    log: [
      { index: 1, epoch: 1, label: 'x=1', committed: true },
      { index: 2, epoch: 1, label: 'y=2', committed: true },
      { index: 3, epoch: 3, label: 'go', committed: false },
      { index: 4, epoch: 3, label: 'no-op', committed: false },
    ],
  });
  const append = (entries: unknown[]) => ({ type: 'append', term: 3, entries });
  expect(protocol.describeMessage(append(log))).toMatchObject({ epoch: 3, cells: [1, 1, 3, 3] });
  expect(protocol.describeMessage(append([])).family).toBe('heartbeat');
  expect(await protocol.loadFigure?.()).toHaveProperty('figures');
});

it('reports a misspelt field or option', () => {
  expect(() => start({ log: 'log' })).toThrow('presentation.fields.log is "log", but initialState');
  expect(() => start({ epoch: 'currentTerm' } as StateFields)).toThrow('Use one of: term, log');
});

it('offers the stage every variable whole, except the term that the disc shows', () => {
  const context = { role: 'follower', currentTerm: 1, votedFor: 'n2', votes: ['n1', 'n2', 'n3'] };
  const describeNode = describeAnyNode({ named: { term: 'currentTerm' } });
  expect(describeNode({ value: 'follower', context }).items).toEqual([
    'votedFor=n2',
    'votes=[n1, n2, n3]',
  ]);
});

it('labels a long message by its write, and colours one by the protocol’s word for a term', () => {
  const store = { type: 'Store', op: 'c1#1', key: 'x', version: { time: 3, value: '1' } };
  expect(describeAnyMessage()(store).label).toBe('Store x=1');
  const prepare = { type: 'Prepare', ballot: 6 };
  expect(describeAnyMessage({ term: 'promised' }, 'ballot')(prepare).epoch).toBe(6);
});
