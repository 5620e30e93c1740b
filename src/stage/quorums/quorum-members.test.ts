import { expect, it } from 'vitest';
import {
  chooseNodeAwaitingQuorum,
  metersOfFirstDecision,
  quorumText,
  replySlotsOf,
} from './quorum-members.ts';

const meter = { label: 'x=9', have: ['n4', 'n5'], needed: 3, total: 5 };

it('has an unnamed slot for each missing reply, and says what it counts', () => {
  expect(replySlotsOf(meter)).toEqual(['n4', 'n5', null]);
  expect(replySlotsOf({ ...meter, needed: 1 })).toEqual(['n4', 'n5']);
  expect(quorumText({ ...meter, noun: 'ACKs' })).toBe('ACKs for x=9: has 2, needs 3');
});

const old = { label: 'x=7', quorum: 'old', have: ['n1', 'n2'], needed: 2, total: 3 };
const joint = [
  { ...old, of: ['n1', 'n2', 'n3'] },
  { ...old, quorum: 'new', have: ['n2'], of: ['n2', 'n3', 'n4'] },
];

it('groups the quorums of one decision, and keeps decisions separate', () => {
  expect(metersOfFirstDecision([meter, ...joint])).toEqual([meter]);
  expect(metersOfFirstDecision([...joint, meter])).toEqual(joint);
  expect(joint.map(quorumText)).toEqual(['x=7 (old): 2 is enough ✓', 'x=7 (new): has 1, needs 2']);
});

it('shows the quorum of the node in the caption, or else the one closest to complete', () => {
  const node = (id: string, have: readonly string[] | null) => ({
    id,
    epoch: 1,
    leads: false,
    quorums: have === null ? [] : [{ ...meter, have }],
  });
  const nodes = [node('n1', null), node('n2', ['n2']), node('n3', ['n3', 'n4'])];
  expect(chooseNodeAwaitingQuorum(nodes, ['n1', 'n2', 'n3'])?.id).toBe('n2');
  expect(chooseNodeAwaitingQuorum(nodes, ['n1'])?.id).toBe('n3');
  expect(chooseNodeAwaitingQuorum([node('n1', null)], [])).toBeUndefined();
});
