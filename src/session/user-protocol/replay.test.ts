import { expect, it } from 'vitest';
import { runToCompletion } from '../../narration/index.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadSource } from '../../sandbox/protocol/register.ts';
import { FAILOVER } from '../../sandbox/protocol/testing/failover.ts';
import { Run } from '../../sim/run/run.ts';
import { replayActionsOnNewCode } from './replay.ts';

const WRITE = { kind: 'operation', client: 'c1', operation: { kind: 'put', key: 'x', value: '1' } };
const CRASH = { kind: 'kill', node: 'n3' };
const THROWING = FAILOVER.replace('const isRead', "if (op) throw new Error('oops'); const isRead");

/** Plays a crash and a write, as far as the code allows. */
const play = async (source: string, setup = {}) => {
  const protocol = await loadSource(source);
  const run = Run.start(protocol, { ...freePlayOf(protocol).scenario, ...setup });
  run.advanceSome(200_000, 1_000);
  run.intervene(CRASH);
  run.advanceSome(220_000, 1_000);
  run.intervene(WRITE);
  if (source === THROWING) expect(() => run.advanceSome(400_000, 1_000)).toThrow('oops');
  else run.advanceSome(400_000, 1_000);
  return run;
};

const replay = async (shown: Run, source: string) =>
  runToCompletion(replayActionsOnNewCode(await loadSource(source), shown));
const kindsOf = ({ scenario }: Run) => scenario.script.map(({ intervention }) => intervention.kind);

it('replays the actions and the user’s setup on new code', async () => {
  const source = FAILOVER.replace('50:', '30:');
  const { run, gaps } = await replay(await play(FAILOVER, { nodes: 4 }), source);
  expect([run.protocol.code.source, run.scenario.nodes, gaps]).toEqual([source, 4, []]);
  expect(kindsOf(run)).toEqual(['kill', 'operation']);
});

it('replays the actions on the fix of a mistake that stopped the run', async () => {
  const { run } = await replay(await play(THROWING), FAILOVER);
  expect(kindsOf(run)).toEqual(['kill', 'operation']);
});

it('names an action that the new code does not offer', async () => {
  const source = FAILOVER.replaceAll('on: { request:', 'on: { unused:');
  const { run, gaps } = await replay(await play(FAILOVER), source);
  expect(kindsOf(run)).toEqual(['kill']);
  expect(gaps).toHaveLength(1);
});

it('keeps the actions and the setup when the protocol is renamed', async () => {
  const { run, gaps } = await replay(
    await play(FAILOVER, { nodes: 4 }),
    FAILOVER.replace('my-', 'other-'),
  );
  expect([kindsOf(run), run.scenario.nodes, gaps]).toEqual([['kill', 'operation'], 4, []]);
});
