import { describe, expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { raft } from '../../protocols/raft/index.ts';
import { twoPhaseCommit } from '../../protocols/two-phase-commit/index.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { parseStoryActions } from '../experiments/experiment.ts';
import { changeSetup, scenarioWithoutActions } from '../setup/setup.ts';
import { episodeOfLastActionAt } from '../stops/narrator.ts';
import { readReplayableActions } from './actions.ts';
import { replayActionsByRole } from './resolve.ts';
import { serverRolesOf } from './roles.ts';

const act = (run, text) => {
  for (const each of parseStoryActions(run, text)) run.intervene(each);
  run.advanceTo(run.nowMicros);
};
const open = async (protocol) => {
  await loadNarrator(protocol);
  const run = Run.start(protocol, freePlayOf(protocol).scenario);
  run.advanceTo(1_500_000);
  return run;
};
const toPhase = (run, index) =>
  run.advanceTo(episodeOfLastActionAt(run).stops.filter(({ phase }) => phase)[index].atMicros);
const toEnding = (run) => run.advanceTo(episodeOfLastActionAt(run).stops.at(-1).atMicros);
const replay = (run, changes) =>
  replayActionsByRole(
    run.protocol,
    changeSetup(run.protocol, scenarioWithoutActions(run.scenario), changes),
    readReplayableActions(run),
  );

describe('actions in another setup', () => {
  it.each([{ seed: 2 }, { nodes: 4 }, { network: { latencyMicros: [20_000, 25_000] } }])(
    'crash the leader after the append, and restart that server, with %j',
    async (changes) => {
      const run = await open(raft);
      act(run, 'c1 put x=1');
      toPhase(run, 0);
      act(run, 'crash leader');
      toEnding(run);
      act(run, 'restart crashed');
      const { gaps, run: again } = replay(run, changes);
      const [, { after, roles, steps }, restart] = readReplayableActions(again);
      const { node } = steps[0].intervention;
      expect(gaps).toEqual([]);
      expect(after.stops.at(-1)).toBe(readReplayableActions(run)[1].after.stops.at(-1));
      expect(roles.find(({ id }) => id === node).leads).toBe(true);
      expect(restart).toMatchObject({
        after: { isEnding: true },
        steps: [{ intervention: { node } }],
      });
    },
  );

  it.each([
    [0, 3],
    [0, 7],
    [1, 3],
    [1, 7],
  ])('let a broadcast reach %i of %i servers', async (reached, nodes) => {
    const run = await open(twoPhaseCommit);
    act(run, 'c1 transaction b=1 c=1 d=1 to n1');
    toPhase(run, 0);
    const sentBy = ({ world }) =>
      world.messages().filter(({ from, diesAtMicros }) => from === 'n1' && diesAtMicros === null);
    for (const each of sentBy(run).slice(reached))
      run.intervene({ kind: 'drop', message: messageIdOf(each) });
    act(run, 'crash n1');
    const again = replay(run, { nodes });
    expect(again.gaps).toEqual([]);
    expect(again.run.operations[0].operation.writes).toHaveLength(nodes - 1);
    expect(sentBy(again.run)).toHaveLength(reached);
  });

  it.each([
    [3, 1],
    [4, 2],
    [7, 3],
    [9, 4],
  ])('keep the leader of %i servers on a side of %i', async (nodes, size) => {
    const run = await open(raft);
    run.intervene({ kind: 'partition', groups: [['leader', 'follower']] });
    const roles = serverRolesOf(run.protocol, replay(run, { nodes }).run.world);
    expect(roles.filter(({ side }) => side === roles.find(({ leads }) => leads).side)).toHaveLength(
      size,
    );
  });

  it('report a crash of the leader when none is elected', async () => {
    const run = await open(raft);
    act(run, 'crash leader');
    const again = replay(run, { network: { loss: 1 } });
    expect(again.run.scenario.script).toEqual([]);
    expect(again.gaps[0].text).toContain('there is no leader');
  });
});
