import { expect, it } from 'vitest';
import { swim } from '../../protocols/swim/index.ts';
import { twoPhaseCommit } from '../../protocols/two-phase-commit/index.ts';
import type { Operation } from '../../sim/clients/operation.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { StageViewModelBuilder } from '../stage-view.ts';

/** Returns the stage a second after c1 has sent a request to n1, which is cut off from the other servers. */
const afterRequest = (protocol: Protocol, operation: Operation) => {
  const run = Run.start(protocol, {
    protocol: protocol.id,
    seed: 42,
    nodes: 3,
    clients: [{}],
    untilMicros: 2_000_000,
    script: [],
  });
  run.advanceTo(500_000);
  run.intervene({ kind: 'partition', groups: [['n1', 'c1']] });
  run.intervene({ kind: 'operation', client: 'c1', operation, to: 'n1' });
  run.advanceTo(1_500_000);
  return new StageViewModelBuilder().build(run);
};

it('says that a request failed, and why', () => {
  const { clients } = afterRequest(twoPhaseCommit, { kind: 'put', key: 'b', value: '1' });
  expect(clients.get('c1')?.screen?.card).toMatchObject({
    status: 'aborted',
    reason: expect.stringMatching(/^no vote from n2/),
  });
});

it('dates the report of a server’s belief', () => {
  const { clients } = afterRequest(swim, { kind: 'members()', key: '' });
  expect(clients.get('c1')?.screen?.card).toMatchObject({
    values: ['n1 n2 n3'],
    status: expect.stringMatching(/^at 0\.5\d\d s$/),
  });
});
