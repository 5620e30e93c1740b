import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { DrivenNode } from '../../../kit/testing/driven-node.ts';
import { SerializationGraph } from '../../families/commit/serialization-graph.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { databaseNode } from '../algorithm/node.ts';
import { transactionalReplication } from '../index.ts';

const play = (script: string) =>
  storyRun(transactionalReplication, `# (ends 3 s)\nwith even\n100 ms c1 put x=1\n${script}`)
    .operations;

describe('recovery', () => {
  it.each([
    [145, null],
    [155, '1'],
  ])('blocks reads after the coordinator crashes at %i ms, until it returns', (millis, value) => {
    const [, blocked, later] = play(
      `145 ms cut n1>n2\n${millis} ms crash n1\n1 s c2 get x\n2 s heal, restart n1\n2.5 s c2 get x to n2`,
    );
    expect(blocked?.outcome).toBe('fail');
    expect(later?.result).toEqual({ kind: 'value', value });
  });

  it('frees the locks of a coordinator that crashed before the vote', () => {
    expect(play('125 ms crash n1\n1 s c2 get x')[1]?.outcome).toBe('ok');
  });

  it('aborts if a restart has removed a lock', () => {
    expect(play('135 ms crash n2, restart n2')[0]?.reason).toBe('a replica lost its locks');
  });

  it('does not reapply an old transaction whose messages all arrive again', () => {
    const node = new DrivenNode(transactionalReplication, databaseNode);
    for (const version of [1, 2, 1]) {
      const id = `t${version}`;
      const owner = {
        id,
        request: { client: 'c1', sequence: version },
        coordinator: 'n2',
        startedMicros: 0,
      };
      node.deliver('n2', { type: 'lock', owner, key: 'x', isRetry: false });
      node.deliver('n2', {
        type: 'prepare',
        owner,
        writes: [{ key: 'x', value: id, version, writer: id }],
      });
      node.deliver('n2', { type: 'commit', owner });
    }
    expect(node.readonlyState.copies.get('x')?.value).toBe('t2');
  });
});

it('does not guarantee linearizability to clients that retry at another server', () => {
  const run = storyRun(
    transactionalReplication,
    `# (ends 3 s)
    with even, attempts 3
    100 ms c1 put x=1 to n1
    145 ms cut n1>c1
    200 ms c2 get x
    300 ms c2 put x=2
    2 s c2 get x`,
  );
  const verdictOn = (id: string) => judgeRun(run, { properties: [id] })[0];
  expect(verdictOn('linearizable')).toMatchObject({ holds: false, promised: false });
  expect(verdictOn('transactional-replication/one-copy-serializability')).toMatchObject({
    holds: true,
    promised: true,
  });
});

describe('the serialization graph', () => {
  it.each([
    ['rejects a lost update', { x: null }, ['x'], ['b', 'a']],
    ['rejects write skew', { x: null }, ['z'], ['b', 'a']],
    ['rejects a read of half a transaction', { x: null, y: 'a' }, [], ['b', 'a']],
    ['accepts a stale but consistent read', { x: null, y: null }, [], null],
    ['accepts a serial execution', { x: 'a' }, ['x', 'z'], null],
  ])('%s', (_, reads, writes, cycle) => {
    const graph = new SerializationGraph();
    graph.add({ id: 'a', reads: new Map([['z', null]]), writes: ['x', 'y'] });
    expect(graph.add({ id: 'b', reads: new Map(Object.entries(reads)), writes })).toEqual(cycle);
  });
});
