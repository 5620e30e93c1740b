import { expect, it } from 'vitest';
import { lostWritesOf } from '../../check/durability/run-lost-writes.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { Run } from '../../sim/run/run.ts';

export const appliesTo = (protocol) =>
  protocol.operations.includes('put') && freePlayOf(protocol).scenario.clients.length > 0;

export const tests: SharedTests = (protocol) => {
  const lostAfterWipe = (value) => {
    const run = Run.start(protocol, freePlayOf(protocol).scenario, { monitors: false });
    run.advanceTo(1_000_000);
    run.intervene({ kind: 'operation', client: 'c1', operation: { kind: 'put', key: 'x', value } });
    run.advanceTo(2_000_000);
    for (const kind of ['kill', 'wipeDisk', 'restart'])
      for (const node of run.world.nodeIds.filter(isServerId)) run.intervene({ kind, node });
    run.advanceTo(3_000_000);
    return lostWritesOf(run).ids;
  };

  it('does not take an epoch or a counter for a copy of a lost write', () => {
    expect(lostAfterWipe('1')).toEqual(lostAfterWipe('771'));
  });
};
