import { describe, expect, it } from 'vitest';
import { SharedList } from '../../../kit/internal.ts';
import { DrivenNode } from '../../../kit/testing/driven-node.ts';
import { zabNode } from '../algorithm/zab.ts';
import { zab } from '../index.ts';

const EPOCH = 5;

const request = { client: 'c1', sequence: 1 };
const operation = { kind: 'put', key: 'x', value: '1' };
const zxid = { epoch: EPOCH, counter: 1 };
const transaction = {
  zxid,
  request: { client: 'c2', sequence: 1 },
  operation,
  changes: [{ key: 'x', value: '1' }],
  result: { kind: 'done' },
};
const empty = { length: 0, zxid: { epoch: 0, counter: 0 } };

const BODIES = {
  newLeader: { after: 0, transactions: [], truncates: false },
  commitLeader: empty,
  propose: { after: 0, transactions: [transaction] },
  commit: { length: 1, zxid },
  ping: { length: 1, committed: 1 },
  synced: { request, ...empty },
  ackEpoch: { currentEpoch: 0, history: SharedList.of(), isPromise: true },
  ackLeader: empty,
  forward: { request, operation },
  ack: { length: 1, zxid },
  sync: { request },
  pong: { length: 1, isBehind: false },
};

const send = (node, from, type, epoch = EPOCH) =>
  node.deliver(from, { type, epoch, ...BODIES[type] });

const hearOf = (leader, role) =>
  new DrivenNode(zab, zabNode, { parameters: { syncBeforeRead: true } }).deliver('n2', {
    type: 'notification',
    round: 1,
    role,
    vote: { leader, epoch: 0, zxid: empty.zxid },
  });

/** Returns n1 in discovery. Its leader, or its first follower, is n2. */
const START = {
  follower: () => send(hearOf('n2', 'leading'), 'n2', 'newEpoch'),
  leader: () => send(hearOf('n1', 'looking').fire('finalize'), 'n2', 'cepoch', EPOCH - 1),
};

/** A role, the messages from n2 that bring it to a phase, and a message that it then accepts from one server. */
const CASES = [
  ['follower', [], 'newLeader', 'n2'],
  ['follower', ['newLeader'], 'commitLeader', 'n2'],
  ['follower', ['newLeader', 'commitLeader'], 'propose', 'n2'],
  ['follower', ['newLeader', 'commitLeader', 'propose'], 'commit', 'n2'],
  ['follower', ['newLeader', 'commitLeader', 'propose'], 'ping', 'n2'],
  ['follower', ['newLeader', 'commitLeader'], 'synced', 'n2'],
  ['leader', [], 'ackEpoch', 'n2'],
  ['leader', ['ackEpoch'], 'ackEpoch', 'n3'],
  ['leader', ['ackEpoch'], 'ackLeader', 'n2'],
  ['leader', ['ackEpoch', 'ackLeader'], 'ackLeader', 'n3'],
  ['leader', ['ackEpoch', 'ackLeader'], 'forward', 'n2'],
  ['leader', ['ackEpoch', 'ackLeader', 'forward'], 'ack', 'n2'],
  ['leader', ['ackEpoch', 'ackLeader'], 'sync', 'n2'],
  ['leader', ['ackEpoch', 'ackLeader', 'forward'], 'pong', 'n2'],
];

describe.each(CASES)('a %s after %j, given %s', (role, earlier, type, sender) => {
  const reacts = (from, epoch) => {
    const node = earlier.reduce((each, step) => send(each, 'n2', step), START[role]());
    if (type === 'synced') node.ask({ kind: 'get', key: 'x' }, request);
    const { state } = node;
    send(node, from, type, epoch);
    return node.state !== state || node.effects.length > 0;
  };

  it('accepts only the promised epoch', () => {
    expect([-1, 0, 1].map((offset) => reacts(sender, EPOCH + offset))).toEqual([
      false,
      true,
      false,
    ]);
  });

  if (role === 'follower')
    it('ignores another leader of that epoch', () => {
      expect(reacts('n3', EPOCH)).toBe(false);
    });
});
