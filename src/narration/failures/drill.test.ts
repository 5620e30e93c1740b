import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { openRun, prepareDrill } from './drill.ts';

it('tries keys that cover every server of a ring', async () => {
  const protocol = await loadProtocol('dynamo');
  const drill = prepareDrill(protocol, {}, freePlayOf(protocol).scenario);
  const { state } = openRun(drill).world.node('n1');
  const replicas = drill.keys.flatMap((key) => protocol.replicasOfKey(state, key));
  expect(new Set(replicas)).toEqual(new Set(drill.servers));
});
