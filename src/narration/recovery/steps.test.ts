import { expect, it } from 'vitest';
import { defineProtocol, done, ms } from '../../kit/internal.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';

type Types = {
  state: { values: Map<string, string> };
  message: { type: 'push'; key: string; value: string };
};

/** A store that declares no copies, replica data, notes or phases. */
const store = defineProtocol<Types>({
  id: 'pushing-store',
  initialState: () => ({ values: new Map() }),
  states: {
    running: {
      request(node, { message: { operation, request } }) {
        if (operation.kind === 'put') node.state.values.set(operation.key, operation.value);
        node.reply(request, done);
        node.setTimer('tick', ms(100));
      },
      tick(node) {
        for (const [key, value] of node.state.values) node.broadcast({ type: 'push', key, value });
        node.setTimer('tick', ms(100));
      },
      push(node, { message }) {
        node.state.values.set(message.key, message.value);
      },
    },
  },
});

it.each<[string, Intervention, Intervention]>([
  ['restart', { kind: 'kill', node: 'n3' }, { kind: 'restart', node: 'n3' }],
  ['heal', { kind: 'partition', groups: [['n3']] }, { kind: 'heal' }],
])('says what a server of a user’s protocol obtains after a %s', async (_, fault, repair) => {
  const captions: string[] = [];
  const { follow, session } = await openFreePlay(store, ({ text }) => captions.push(text));
  const operation = { kind: 'put', key: 'x', value: '1' } as const;
  for (const action of [
    fault,
    { kind: 'operation', client: 'c1', to: 'n1', operation } as const,
    repair,
  ]) {
    session.intervene(action);
    follow();
  }
  expect(captions.join('\n')).toContain('n3 obtains x=1, which it lacked');
});
