import { expect, it } from 'vitest';
import { namedOperationsOf, operationForButton } from '../../narration/cluster.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { defaultWrite, withUnusedLetterValue } from './default-request.ts';
import { sendDefaultWrite } from './instant-requests.ts';

const open = async (id: string) => {
  const { run, session } = await openFreePlay(await loadProtocol(id));
  const write = () => {
    sendDefaultWrite(undefined, session);
    return run().scenario.script.at(-1).intervention.operation;
  };
  const send = (operation) => session.intervene({ kind: 'operation', client: 'c1', operation });
  return { run, send, session, write };
};

it('broadcasts letters, while What if keeps its numbers', async () => {
  const { run, write } = await open('bracha-broadcast');
  expect(operationForButton(run(), namedOperationsOf(run().protocol)[0], null).value).toBe('1');
  expect([write().value, write().value]).toEqual(['A', 'B']);
});

it('goes on counting after a number', async () => {
  const { run, send } = await open('bracha-broadcast');
  send({ kind: 'broadcast(value)', value: '7' });
  expect(defaultWrite(run()).value).toBe('8');
});

it('continues after Z with AA', async () => {
  const { protocol, scenario } = (await open('bracha-broadcast')).run();
  const kind = 'broadcast(value)';
  const script = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'].map((value) => ({
    atMicros: 1,
    intervention: { kind: 'operation', operation: { kind, value } },
  }));
  const run = { protocol, scenario: { ...scenario, script }, nowMicros: 1 };
  expect(withUnusedLetterValue(run, { kind, value: '1' }).value).toBe('AA');
});

it('writes to each range in turn, but stays on the user’s own key', async () => {
  const { send, write } = await open('multi-raft');
  expect([write(), write(), write(), write()].map(({ key }) => key)).toEqual([...'bmxb']);
  send({ kind: 'put', key: 'drink', value: 'tea' });
  expect(write().key).toBe('drink');
});

it('stays on one key during a partition', async () => {
  const { session, write } = await open('cops');
  expect([write().key, write().key]).toEqual(['x', 'y']);
  session.intervene({ kind: 'partition', groups: [['n1', 'n2', 'c1']] });
  expect(write()).toMatchObject({ key: 'y', value: '2' });
});
