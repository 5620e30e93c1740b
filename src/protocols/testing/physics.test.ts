import { expect, it } from 'vitest';
import { auditPhysics } from '../../sim/testing/physics/audit.ts';
import { raft } from '../raft/index.ts';

const workload = { everyMicros: [20_000, 60_000], keys: ['x'], operations: ['put'] };
const scenario = {
  protocol: 'raft',
  nodes: 3,
  clients: [{ workload }],
  script: [],
  untilMicros: 4e6,
};
const auditSeeds = (settings) =>
  Array.from({ length: 80 }, (_, seed) =>
    auditPhysics(raft, { ...scenario, seed, ...settings }),
  ).flat();

it.each([{}, { jitterMicros: [0, 3_000] }, { costs: { receiveMicros: 300, sendMicros: 300 } }])(
  'finds no broken law with %j',
  (settings) => expect(auditSeeds(settings)).toEqual([]),
);

it('finds each fault of revision 1 of the engine', () => {
  const laws = auditSeeds({ engineRevision: 1 }).map((each) => each.split(':')[0]);
  expect(laws).toEqual(
    expect.arrayContaining([
      'a message vanishes in flight',
      'a message arrives early',
      'a message crosses a cut',
      'a message waits behind none',
    ]),
  );
});
