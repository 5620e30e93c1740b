import { describe, expect, it } from 'vitest';
import { parseStoryActions } from '../../narration/experiments/set-up.ts';
import { manualTimeoutsChange } from '../../narration/setup/timeouts.ts';
import { loadedExperiments } from '../../narration/stops/narrator.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { readScenarioFile } from '../../scenario/files/read-file.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../../scenario/real-systems.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { serverMenuActions } from '../actions/stage-menus.ts';
import { startExperiment } from '../free-play/actions.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { applySetup, switchRule } from './apply-setup.ts';
import { describeSetupChange } from './describe-change.ts';
import { listResetChanges } from './reset.ts';
import { shownSetupOf } from './shown-setup.ts';

const open = async (id, system) => {
  const protocol = await loadProtocol(id);
  const play = await openFreePlay(
    protocol,
    undefined,
    systemSetupOf(protocol, REAL_SYSTEMS.find(({ name }) => name === system)?.id),
  );
  const { session, settle } = play;
  const state = session.store.getState;
  return {
    ...play,
    protocol,
    state,
    change(changes) {
      expect(applySetup(session, changes)).toBe(true);
      settle();
      return describeSetupChange(protocol, state().setupChange);
    },
    start(index, mayChangeSetup = false) {
      startExperiment(session, loadedExperiments(protocol)[index], mayChangeSetup);
      settle();
    },
  };
};

describe('a change of setup', () => {
  it.each([0.2, 0.4, 0.6])(
    'does not go back to the first election from a loss of %d',
    async (loss) => {
      const raft = await loadProtocol('raft');
      const setup = { nodes: 7, network: { loss } };
      const { run, session, settle, stop } = await openFreePlay(raft, undefined, setup);
      applySetup(session, ...listResetChanges(raft, run().scenario));
      settle();
      expect(stop().type).toBe('ending');
    },
  );

  it('stays at the same phase, keeps later actions, and can be undone', async () => {
    const { change, next, run, session, settle, stop } = await open('two-phase-commit');
    sendDefaultWrite(undefined, session);
    next();
    const { atMicros, phase } = stop();
    next();
    session.intervene({ kind: 'kill', node: 'n1' });
    session.seekTo(atMicros);
    settle();
    const { scenario } = run();
    change({ network: { latencyMicros: [30_000, 40_000] } });
    expect(stop()).toMatchObject({ atMicros: run().nowMicros, phase: { id: phase.id } });
    expect(run().scenario.script).toHaveLength(2);
    session.undo();
    settle();
    expect([run().scenario, run().nowMicros]).toEqual([scenario, atMicros]);
  });

  it('stays before an action that was taken at the stop shown', async () => {
    const { change, next, run, session, state, stop } = await open('two-phase-commit');
    sendDefaultWrite(undefined, session);
    next();
    const { phase } = stop();
    const { eventCount, nowMicros } = run();
    session.intervene({ kind: 'kill', node: 'n1' });
    session.open(run().protocol, run().scenario, nowMicros, { eventCount, isPausePressed: true });
    change({ nodes: 5 });
    expect([stop().phase.id, run().world.node('n1').status]).toEqual([phase.id, 'up']);
    expect(
      state().setupChange.endings.map(({ allClaims }) => allClaims.at(-1).kind === 'blocked'),
    ).toEqual([true, true]);
  });

  it('stays at the ending, compares it with the earlier one, and forks no branch at the next action', async () => {
    const { change, follow, session, start, state, stop } = await open('raft');
    start(0);
    follow();
    expect(change({ nodes: 2 }).atEnding).toMatch(
      /^With 2 servers, the cluster’s state is “no leader”, whereas previously it was “one leader”\./,
    );
    expect(stop().ending.claims.map(({ kind }) => kind)).toContain('no-leader');
    sendDefaultWrite(undefined, session);
    expect(state().tree.branches).toHaveLength(1);
  });

  it('compares the results of requests that the last ending does not mention', async () => {
    const { change, follow, session } = await open('two-phase-commit');
    sendDefaultWrite(undefined, session);
    for (const kind of ['kill', 'restart']) {
      follow();
      session.intervene({ kind, node: 'n1' });
    }
    follow();
    expect(change({ network: { latencyMicros: [10_000, 20_000] } }).atEnding).toMatch(
      /, the result is the same: c1’s .* is committed\.$/,
    );
    expect(change({ network: { latencyMicros: [150_000, 200_000] } }).atEnding).toMatch(
      / is aborted, whereas previously it was committed\./,
    );
  });

  it('names an action that it leaves out, which the next change brings back', async () => {
    const { change, run, session } = await open('raft');
    session.interveneAll(['n1', 'n2', 'n4'].map((node) => ({ kind: 'kill', node })));
    const { script } = run().scenario;
    expect(change({ nodes: 2 }).meanwhile).toContain('leaves out “crash');
    change({ nodes: 5 });
    expect(run().scenario.script).toEqual(script);
  });

  it('keeps the first leader under manual timeouts, and nobody replaces it within the run', async () => {
    const { change, follow, protocol, run, start } = await open('raft');
    start(0);
    const { scenario } = run();
    change(manualTimeoutsChange(protocol, scenario, true));
    change(manualTimeoutsChange(protocol, run().scenario, false));
    expect(run().scenario).toEqual(scenario);
    change(manualTimeoutsChange(protocol, scenario, true));
    expect(run().scenario.script.map(({ intervention }) => intervention)).toMatchObject([
      { kind: 'fireTimer', node: 'n3' },
      { kind: 'kill', node: 'n3' },
    ]);
    expect(follow().at(-1)).toContain('n1, n2, n4 and n5 have a manual timeout');
    const future = run().fork(run().eventCount);
    future.advanceTo(scenario.untilMicros);
    expect(future.node('n1').state.context.currentTerm).toBe(1);
  });

  it('leaves an election to the user under manual timeouts', async () => {
    const { change, follow, protocol, run, session } = await open('raft');
    change(manualTimeoutsChange(protocol, run().scenario, true));
    serverMenuActions(run(), 'n4')
      .find(({ label }) => label.startsWith('Fire election'))
      .perform(session);
    expect(follow().at(-1)).toContain('n4 leads term 1');
  });

  it('lets Dynamo turn to fallback nodes when its manual timeout is fired', async () => {
    const { change, follow, protocol, run, session } = await open('dynamo');
    change(manualTimeoutsChange(protocol, run().scenario, true));
    session.interveneAll(parseStoryActions(run(), 'crash n2, crash n3, c1 put x=1 to n1'));
    follow();
    expect(run().operations[0].outcome).toBe('open');
    session.intervene({ kind: 'fireTimer', node: 'n1', timer: 'answersDue' });
    follow();
    expect(run().operations[0].outcome).toBe('ok');
  });

  it('drops the words of an experiment that needs another mode', async () => {
    const { change, look, start } = await open('cache-consistency');
    start(1);
    expect(change({ parameters: { method: 'leases' } }).meanwhile).toMatch(
      /needs “Method: Callbacks”/,
    );
    expect(look()).not.toContain('no time limit');
  });
});

describe('an experiment', () => {
  it('asks before it changes a setting, and keeps the others', async () => {
    const { change, run, session, start, state } = await open('raft');
    change({ nodes: 3 });
    switchRule(session, 'raft/persist-log', false);
    start(2);
    expect([run().scenario.nodes, state().unmetNeeds.text]).toEqual([
      3,
      'This story needs 5 servers. You have 3 servers.',
    ]);
    start(2, true);
    expect(run().scenario).toMatchObject({ nodes: 5, rulesOff: ['raft/persist-log'] });
  });

  it('does not inherit the parameters of the previous one, and says so', async () => {
    const { run, start, state } = await open('primary-backup');
    start(1);
    start(0);
    expect(run().scenario.parameters).toBeUndefined();
    expect(state().note.text).toContain('a majority');
  });
});

describe('a real system', () => {
  it('keeps its name and its manual failover in an experiment', async () => {
    const { change, follow, protocol, run, start } = await open('primary-backup', 'PostgreSQL');
    start(0);
    expect(follow().join(' ')).not.toMatch(/majority|election/);
    expect(run().scenario.title).toBe('Free play (PostgreSQL): Crash the primary');
    change({ parameters: { ...run().scenario.parameters, failover: 'order' } });
    expect(shownSetupOf(protocol, run().scenario).system).toBe('PostgreSQL, modified');
  });

  it.each([
    ['on etcd', { protocol: 'raft', parameters: { reads: 'index' } }],
    ['on Postgres with failover order', { parameters: { acknowledge: 'none', failover: 'order' } }],
    [
      'with nodes 6, minInSync 1\non Kafka',
      { nodes: 6, parameters: { minInSync: 1, transfer: 'pull' } },
    ],
    ['on MySQL Cluster', { protocol: 'transactional-replication', nodes: 2 }],
    ['on cassandra', { rulesOff: ['dynamo/stamp-after-seen'] }],
  ])('is read from “%s” in a story', async (lines, scenario) => {
    expect(
      await readScenarioFile(`# A crash (ends 3 s)\n${lines}\n1 s crash n1`, loadProtocol),
    ).toMatchObject({ scenario });
  });
});
