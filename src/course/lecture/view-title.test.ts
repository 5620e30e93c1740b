import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { titleOfView } from './view-title.ts';

const turn = (millis) => ({
  kind: 'setLink',
  settings: {},
  betweenServers: { extraDelayMicros: 1_000 * millis },
});
const CRASH = { kind: 'kill', node: 'n1' };

it.each([
  [[turn(50), turn(100), turn(200)], /^From now on, [^,]*200 ms[^,]*$/],
  [[turn(50), turn(100), CRASH], /^From now on, [^,]*100 ms[^,]*, then n1 crashes$/],
])('names several turns of a dial by the last (%#)', async (actions, title) => {
  const protocol = await loadProtocol('raft');
  const script = actions.map((intervention, index) => ({
    atMicros: 1_500_000 + 100_000 * index,
    intervention,
  }));
  const scenario = { ...freePlayOf(protocol).scenario, script };
  expect(await titleOfView(protocol, scenario, '#/raft/s/2/x?t=1.5')).toMatch(title);
});
