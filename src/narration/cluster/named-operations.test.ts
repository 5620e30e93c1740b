import { expect, it } from 'vitest';
import { calm } from '../../protocols/calm/index.ts';
import { causalBroadcast } from '../../protocols/causal-broadcast/index.ts';
import { concurrencyControl } from '../../protocols/concurrency-control/index.ts';
import { crdt } from '../../protocols/crdt/index.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { raft } from '../../protocols/raft/index.ts';
import { snapshot } from '../../protocols/snapshot/index.ts';
import { spanner } from '../../protocols/spanner/index.ts';
import { twoPhaseCommit } from '../../protocols/two-phase-commit/index.ts';
import { operationText } from '../../sim/clients/operation.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import {
  namedOperationsOf,
  operationForButton,
  splitToolbarAndMenuOperations,
} from './named-operations.ts';

const runOf = (protocol: Protocol, story: string, micros = 0): Run => {
  const run = Run.start(protocol, protocol.scenarios.find(({ id }) => id === story)!.scenario);
  run.advanceTo(micros);
  return run;
};

const labelsIn = (run: Run, isNarrow = false) =>
  splitToolbarAndMenuOperations(run, isNarrow).buttons.map(({ label }) => label);

const sentBy = (run: Run, label: string, server = 'n1'): string => {
  const named = namedOperationsOf(run.protocol).find((each) => each.label === label)!;
  return operationText(operationForButton(run, named, server));
};

it('offers a write, the custom operations and a read by default', () => {
  const named = namedOperationsOf({ operations: ['get', 'cas', 'put', 'takeLock(key)'] });
  expect(named.map(({ label }) => label)).toEqual(['Write', 'Take lock', 'Read']);
});

it('gives the buttons to the operations that a story is about', () => {
  expect(labelsIn(runOf(calm, 'first-visit'))).toEqual([
    'Add edge',
    'Detect deadlock',
    'Collect garbage',
  ]);
  expect(labelsIn(runOf(calm, 'sealed-cart'))).toEqual(['Add item', 'Remove item', 'Check out']);
  expect(labelsIn(runOf(crdt, 'below-zero'))).toEqual(['Increment', 'Read']);
});

it('uses the key that a story has for that kind of operation', () => {
  const run = runOf(crdt, 'below-zero');
  expect(sentBy(run, 'Increment')).toBe('add tickets+1');
  expect(sentBy(run, 'Write')).toBe('put x=1');
});

it('removes the element that was inserted last', () => {
  const { untilMicros } = runOf(crdt, 'add-wins').scenario;
  expect(sentBy(runOf(crdt, 'add-wins', untilMicros), 'Remove')).toBe('remove milk from cart');
});

it('never transfers from a server to itself', () => {
  const run = runOf(snapshot, 'playground');
  expect(sentBy(run, 'Transfer', 'n1')).toBe('transfer n2=10');
  expect(sentBy(run, 'Transfer', 'n2')).toBe('transfer n1=10');
});

it('gives each broadcast a new value', () => {
  const { scenario } = runOf(causalBroadcast, 'playground');
  const operation = { kind: 'broadcast(value)', value: '100' } as const;
  const run = Run.start(causalBroadcast, {
    ...scenario,
    script: [{ atMicros: 0, intervention: { kind: 'operation', client: 'c1', operation } }],
  });
  expect(sentBy(run, 'Broadcast')).toBe('broadcast 101');
});

it('reads a participant’s key in a commit protocol, until the user writes another', () => {
  const run = runOf(twoPhaseCommit, 'playground');
  expect(sentBy(run, 'Read')).toBe('get b');
  const operation = { kind: 'put', key: 'c', value: '1' } as const;
  const script = [
    { atMicros: 0, intervention: { kind: 'operation', client: 'c1', operation } },
  ] as const;
  expect(sentBy(Run.start(twoPhaseCommit, { ...run.scenario, script }), 'Read')).toBe('get c');
});

it('moves long operations to the menu of a narrow toolbar, but keeps Write and Read', () => {
  const commit = runOf(twoPhaseCommit, 'playground');
  expect(labelsIn(commit, true)).toEqual(['Transaction']);
  expect(splitToolbarAndMenuOperations(commit, true).others.map(({ label }) => label)).toEqual([
    'Write',
    'Read',
  ]);
  expect(labelsIn(runOf(raft, 'playground'), true)).toEqual(['Write', 'Read']);
});

it('reads and writes one key after a range read', () => {
  const run = runOf(concurrencyControl, 'phantom', 90_000);
  expect(sentBy(run, 'Range read')).toContain('x..z');
  for (const label of ['Read', 'Write']) expect(sentBy(run, label)).toMatch(/\bx\b(?!\.)/);
});

it.each([spanner, twoPhaseCommit])(
  'offers the same transaction after a read in $id',
  (protocol) => {
    const run = Run.start(protocol, freePlayOf(protocol).scenario);
    const offered = (kind) => operationForButton(run, { label: '', kind }, 'n1');
    const before = offered('transaction');
    run.intervene({ kind: 'operation', client: 'c1', operation: offered('get') });
    run.advanceTo(1_000_000);
    expect(offered('transaction')).toEqual(before);
  },
);
