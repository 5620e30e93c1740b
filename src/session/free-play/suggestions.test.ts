import { expect, it } from 'vitest';
import { captionOfStop } from '../../narration/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { resendQueuedRequestFromNewClient } from '../actions/send-from-new-client.ts';
import { setEntryEnabled } from '../branches/script.ts';
import { labelScriptMessages, listMessagesAt } from '../branches/script-messages.ts';
import { listMessageChoices } from '../messages/message-choices.ts';
import { playAfterRequest, sendMainRequest } from '../testing/main-request.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { suggestionsOf } from './suggestions.ts';

const paxos = await loadProtocol('paxos');

it('offers a new client for a third proposal, on its server’s side of a partition', async () => {
  const play = await openFreePlay(paxos);
  const { run, session } = play;
  session.intervene({ kind: 'partition', groups: [['n1', 'n2', 'n3', 'n4', 'c1', 'c2'], ['n5']] });
  session.intervene({ kind: 'hold' });
  for (let count = 0; count < 3; count++) {
    expect(suggestionsOf(session.store.getState())).toEqual(['deliver']);
    sendMainRequest(play);
    play.settle();
  }
  expect(suggestionsOf(session.store.getState())).toContain('add-client');
  resendQueuedRequestFromNewClient(session);
  play.settle();
  expect(run().operations.map(({ client }) => client)).toEqual(['c1', 'c2', 'c3']);
  expect(run().world.isCut('c3', 'n5')).toBe(true);
  expect(suggestionsOf(session.store.getState())).toEqual(['deliver']);
  session.undo();
  expect(run().scenario.clients).toHaveLength(2);
});

it('names the two messages of one link in the script as their captions do', async () => {
  const play = await openFreePlay(paxos);
  const { run, session } = play;
  sendMainRequest(play);
  for (let presses = 0; presses < 3; presses++) play.next();
  for (const message of ['n1>n2#2', 'n1>n2#3']) session.intervene({ kind: 'drop', message });
  const [, accept, accepted] = run().scenario.script;
  session.edit(setEntryEnabled(session.scriptNow(), accepted, false));
  const labels = labelScriptMessages(paxos, session.scriptNow());
  expect([...labels.values()]).toEqual(['ACCEPT (1, A)', 'ACCEPTED (1, A)']);
  expect(play.look()).toContain(`“${labels.get(accept)}”`);
  expect(
    listMessageChoices(paxos, listMessagesAt(paxos, run().scenario, accept, accept.atMicros)),
  ).toContainEqual({ value: 'n1>n2#2', label: 'n1 → n2: ACCEPT (1, A)' });
});

it.each(['order', 'controller'])(
  'names a setup that still writes after primary/backup’s failover by %s',
  async (failover) => {
    const failOver = (nodes: number, mode: string) =>
      playAfterRequest(
        'primary-backup',
        [({ session }) => session.intervene({ kind: 'kill', node: 'n1' }), sendMainRequest],
        { nodes, parameters: { acknowledge: 'all', failover: mode } },
      );
    const blocked = await failOver(3, failover);
    expect(captionOfStop(blocked.stop(), blocked.run())).toContain('a controller and 4 servers');
    expect((await failOver(4, 'controller')).run().operations.at(-1).outcome).toBe('ok');
  },
);
