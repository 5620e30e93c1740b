import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { sendDefaultWrite } from '../../session/actions/instant-requests.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';

const afterWrite = async (id: string, presses: number) => {
  const play = await openFreePlay(await loadProtocol(id));
  play.follow();
  sendDefaultWrite(undefined, play.session);
  play.settle();
  for (let left = presses; left > 0; left--) play.next();
  return play;
};
const linksOf = ({ subject }) => subject.messages.map(({ from, to }) => `${from}>${to}`).sort();

it('follows a write from its client to the followers and back', async () => {
  const { next, stop } = await afterWrite('raft', 0);
  expect(linksOf(stop())).toEqual(['c1>n3']);
  next();
  expect(stop().subject).toMatchObject({ nodes: ['n3'], keys: ['x'] });
  expect(linksOf(stop())).toEqual(['n3>n1', 'n3>n2', 'n3>n4', 'n3>n5']);
  next();
  expect(linksOf(stop())).toEqual(['n1>n3', 'n2>n3', 'n4>n3', 'n5>n3']);
});

it('gives a crash its server, and none of the messages that happen to be in flight', async () => {
  const { session, settle, stop } = await afterWrite('raft', 2);
  session.intervene({ kind: 'kill', node: 'n3' });
  settle();
  expect(stop().subject).toMatchObject({ nodes: ['n3'], messages: [] });
});

it('gives a step that sends nothing the message that it received', async () => {
  const { stop } = await afterWrite('crdt', 2);
  expect(linksOf(stop())).toEqual(['n1>n2', 'n1>n3']);
});

it('counts only PREPAREs in the meter of PBFT’s prepare phase', async () => {
  const { stop } = await afterWrite('pbft', 3);
  const [{ have, needed }] = stop().proof.meters;
  expect([needed, have.includes('n1')]).toEqual([2, false]);
});
