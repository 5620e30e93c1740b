import fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { tickClock } from '../../runtime/testing/test-clock.ts';
import { MAXIMUM_BRANCHES } from '../../scenario/links/branch-limits.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { restartWithSetupChange } from '../setup/apply-setup.ts';
import { pageSession } from '../store.ts';
import { type Branch, currentBranch, inTreeOrder } from './branches.ts';
import { setEntryEnabled } from './script.ts';
import { addEntry, deleteEntry, moveEntry, replaceEntry } from './script-edits.ts';

const scenario: Scenario = {
  protocol: 'raft',
  seed: 7,
  nodes: 3,
  clients: [{}],
  script: [{ atMicros: 1_500_000, intervention: { kind: 'pause', node: 'n3' } }],
  untilMicros: 2_000_000,
};
const kill: Intervention = { kind: 'kill', node: 'n1' };

const state = () => pageSession.store.getState();
const run = (): Run => {
  const { run: open } = state();
  if (open === null) throw new Error('Nothing is open.');
  return open;
};
const names = () =>
  inTreeOrder(pageSession.treeNow()).map(
    ({ branch, depth }) => `${'  '.repeat(depth)}${branch.name}`,
  );
const branchNamed = (name: string): Branch => {
  const found = pageSession.treeNow().branches.find((branch) => branch.name === name);
  if (found === undefined) throw new Error(`There is no branch ${name} among ${names()}.`);
  return found;
};
const kinds = () => run().scenario.script.map(({ intervention }) => intervention.kind);
/** Replays a scenario from the start up to a time and returns its fingerprint. */
const playedAfresh = (of: Scenario, micros: number): string => {
  const fresh = Run.start(raft, of);
  fresh.advanceTo(micros);
  return fresh.fingerprint();
};

beforeEach(() => {
  pageSession.open(raft, scenario, 0, { isPausePressed: true });
});

describe('intervening', () => {
  it('at the latest time seen stays in the branch', () => {
    pageSession.seekTo(300_000);
    pageSession.intervene(kill);
    pageSession.intervene({ kind: 'restart', node: 'n1' });
    expect(names()).toEqual(['main']);
    expect(currentBranch(pageSession.treeNow()).scenario).toBe(run().scenario);
  });

  it('in the past forks there and keeps the old future as a branch', () => {
    pageSession.seekTo(900_000);
    pageSession.intervene(kill);
    const old = run().fingerprint();
    pageSession.seekTo(400_000);
    pageSession.intervene({ kind: 'kill', node: 'n2' });
    expect(names()).toEqual(['main', '  crash n2 at 0.400 s']);
    expect(kinds()).toEqual(['kill', 'pause']);
    pageSession.seekTo(900_000);
    pageSession.switchTo(branchNamed('main').id);
    expect(run().nowMicros).toBe(900_000);
    expect(run().fingerprint()).toBe(old);
  });

  it('also forks if only already viewed events lie ahead', () => {
    pageSession.seekTo(900_000);
    pageSession.seekTo(400_000);
    pageSession.intervene(kill);
    expect(names()).toEqual(['main', '  crash n1 at 0.400 s']);
  });

  it('before a user action forks, even if the branch’s future has not been viewed since', () => {
    pageSession.seekTo(900_000);
    pageSession.intervene(kill);
    pageSession.seekTo(100_000);
    pageSession.forkHere();
    pageSession.switchTo(branchNamed('main').id);
    pageSession.intervene({ kind: 'kill', node: 'n2' });
    expect(names()).toEqual(['main', '  branch 2', '  crash n2 at 0.100 s']);
  });
});

describe('a fork', () => {
  it('starts at the current time, without later user actions', () => {
    pageSession.seekTo(900_000);
    pageSession.intervene(kill);
    pageSession.seekTo(400_000);
    pageSession.forkHere();
    expect(names()).toEqual(['main', '  branch 2']);
    expect(kinds()).toEqual(['pause']);
    expect(run().nowMicros).toBe(400_000);
    pageSession.intervene({ kind: 'kill', node: 'n2' });
    expect(names()).toEqual(['main', '  branch 2']);
  });

  it('keeps playing if the run was playing', () => {
    pageSession.play();
    pageSession.forkHere();
    expect(state().mode).toBe('playing');
    pageSession.switchTo(0);
    expect(state().mode).toBe('playing');
  });

  it('that exceeds the limit shows an error where it was requested', () => {
    while (pageSession.treeNow().branches.length < MAXIMUM_BRANCHES) pageSession.forkHere();
    pageSession.forkHere();
    expect(state().actionError?.place).toBe('transport');
    pageSession.openDialog('branches');
    pageSession.forkHere();
    expect(state().actionError).toMatchObject({ place: 'branches' });
    expect(pageSession.treeNow().branches).toHaveLength(MAXIMUM_BRANCHES);
  });

  it('shares its past with its parent, and both match a fresh replay', () => {
    const moment = fc.integer({ min: 1, max: 1_999_999 });
    const awaitedAction = fc.constantFrom<Intervention>(
      kill,
      { kind: 'pause', node: 'n2' },
      { kind: 'partition', groups: [['n1']] },
      { kind: 'operation', client: 'c1', operation: { kind: 'put', key: 'x', value: '1' } },
    );
    fc.assert(
      fc.property(moment, moment, awaitedAction, (seen, chosen, intervention) => {
        pageSession.open(raft, scenario, 0, { isPausePressed: true });
        pageSession.seekTo(Math.max(seen, chosen));
        pageSession.seekTo(Math.min(seen, chosen));
        pageSession.intervene(intervention);
        const forkMicros = run().nowMicros;
        pageSession.seekTo(2_000_000);
        for (const branch of pageSession.treeNow().branches) {
          pageSession.switchTo(branch.id);
          expect(run().fingerprint()).toBe(playedAfresh(branch.scenario, 2_000_000));
          pageSession.seekTo(forkMicros - 1);
          expect(run().fingerprint()).toBe(playedAfresh(scenario, forkMicros - 1));
          pageSession.seekTo(2_000_000);
        }
      }),
      { numRuns: 25 },
    );
  });
});

describe('two branches', () => {
  /**
   * Returns each message's latency by ID. Omits lost messages and those that waited for their
   * predecessor, since on a FIFO link the random draw alone does not decide the latency.
   */
  const latencies = (of: Run): ReadonlyMap<string, number> => {
    const found = new Map<string, number>();
    const lastArrival = new Map<string, number>();
    for (const { sent } of of.records) {
      for (const message of sent) {
        const { from, to, sentAtMicros, arrivesAtMicros, diesAtMicros } = message;
        const link = `${from}>${to}`;
        const before = lastArrival.get(link) ?? 0;
        lastArrival.set(link, Math.max(before, arrivesAtMicros));
        if (diesAtMicros !== null || arrivesAtMicros <= before) continue;
        found.set(messageIdOf(message), arrivesAtMicros - sentAtMicros);
      }
    }
    return found;
  };

  it('draw the same random numbers wherever no intervention differs', () => {
    const moment = fc.integer({ min: 200_000, max: 1_200_000 });
    const awaitedAction = fc.constantFrom<Intervention>(
      kill,
      { kind: 'pause', node: 'n2' },
      { kind: 'partition', groups: [['n3']] },
      { kind: 'setLink', from: 'n1', to: 'n2', settings: { loss: 0.5 } },
    );
    const drawn = new Set<number>();
    fc.assert(
      fc.property(fc.nat(1_000), moment, awaitedAction, (seed, atMicros, intervention) => {
        pageSession.open(raft, { ...scenario, seed }, 0, { isPausePressed: true });
        pageSession.seekTo(2_000_000);
        pageSession.seekTo(atMicros);
        pageSession.intervene(intervention);
        const [old, young] = pageSession.treeNow().branches;
        if (old === undefined || young === undefined) throw new Error('Nothing was forked.');
        const [before, after] = [old, young].map((branch) => {
          pageSession.switchTo(branch.id);
          pageSession.seekTo(2_000_000);
          return latencies(run());
        });
        const shared = [...(before ?? [])].filter(([id]) => after?.has(id));
        for (const [id, latency] of shared) {
          expect([id, after?.get(id)]).toEqual([id, latency]);
          drawn.add(latency);
        }
      }),
      { numRuns: 25 },
    );
    expect(drawn.size).toBeGreaterThan(100);
  });
});

describe('editing the script', () => {
  it('replays the run in a branch with the entry moved, keeping the current time', () => {
    pageSession.seekTo(1_700_000);
    const [entry] = pageSession.scriptNow().scenario.script;
    if (entry === undefined) throw new Error('The script is empty.');
    expect(pageSession.edit(moveEntry(pageSession.scriptNow(), entry, 1_800_000))).toBe(true);
    expect(names()).toEqual(['main', '  pause n3 at 1.800 s']);
    expect(run().nowMicros).toBe(1_700_000);
    expect(run().world.node('n3').status).toBe('up');
  });

  it('disables entries that no longer apply, and reports them', () => {
    pageSession.seekTo(900_000);
    pageSession.intervene({ kind: 'kill', node: 'n1' });
    pageSession.seekTo(1_000_000);
    pageSession.intervene({ kind: 'kill', node: 'n2' });
    pageSession.intervene({ kind: 'wipeDisk', node: 'n1' });
    const first = pageSession
      .scriptNow()
      .scenario.script.find(({ intervention }) => intervention.kind === 'kill');
    if (first === undefined) throw new Error('Nothing was killed.');
    expect(pageSession.edit(deleteEntry(pageSession.scriptNow(), first))).toBe(true);
    expect(kinds()).toEqual(['kill', 'pause']);
    expect(pageSession.scriptNow().off.map(({ intervention }) => intervention.kind)).toEqual([
      'wipeDisk',
    ]);
    expect(state().announcement).toMatch(/Disabled.*wipe n1/);
  });

  it('disables stale entries on the slowest machine too, and beyond the current time', () => {
    const fire = { kind: 'fireTimer', node: 'n1', timer: 'electionTimeout' } as const;
    const fired = { atMicros: 100_000, intervention: fire };
    pageSession.open(raft, { ...scenario, script: [fired, ...scenario.script] }, 0, {
      isPausePressed: true,
    });
    tickClock(1_000);
    const killed = { atMicros: 50_000, intervention: kill };
    expect(pageSession.edit(addEntry(pageSession.scriptNow(), killed))).toBe(true);
    expect(pageSession.scriptNow().off).toEqual([fired]);
    expect(state().announcement).toMatch(/Disabled.*n1/);
  });

  it('rejects an unsupported operation unless its entry is disabled', () => {
    const action = { kind: 'split', atKey: 'm' } as const;
    const operation = { kind: 'administer', action } as const;
    const split = { kind: 'operation', client: 'c1', operation } as const;
    const added = addEntry(pageSession.scriptNow(), { atMicros: 1_000_000, intervention: split });
    expect(pageSession.edit(added)).toBe(false);
    expect(state().actionError?.text).toBe(
      'Raft does not support the administrative command split. Supported commands: changeMembers, transferLeadership.',
    );
    const [entry] = pageSession.scriptNow().scenario.script;
    if (entry === undefined) throw new Error('The script is empty.');
    pageSession.edit(setEntryEnabled(pageSession.scriptNow(), entry, false));
    expect(
      pageSession.edit(
        replaceEntry(pageSession.scriptNow(), entry, { ...entry, intervention: split }),
      ),
    ).toBe(true);
    expect(pageSession.scriptNow().off).toEqual([{ ...entry, intervention: split }]);
  });

  it('stays in its branch at the branch limit', () => {
    pageSession.seekTo(1_000_000);
    while (pageSession.treeNow().branches.length < MAXIMUM_BRANCHES - 1) pageSession.forkHere();
    const [entry] = pageSession.scriptNow().scenario.script;
    if (entry === undefined) throw new Error('The script is empty.');
    expect(pageSession.edit(setEntryEnabled(pageSession.scriptNow(), entry, false))).toBe(true);
    expect(pageSession.edit(setEntryEnabled(pageSession.scriptNow(), entry, true))).toBe(true);
    pageSession.forkHere();
    expect(pageSession.edit(setEntryEnabled(pageSession.scriptNow(), entry, false))).toBe(false);
    expect(state().actionError?.text).toMatch(/Delete one first/);
  });

  it('that is invalid shows an error and changes nothing', () => {
    pageSession.seekTo(1_700_000);
    const [entry] = pageSession.scriptNow().scenario.script;
    if (entry === undefined) throw new Error('The script is empty.');
    const before = pageSession.treeNow();
    const edit = moveEntry(pageSession.scriptNow(), entry, 1_600_000);
    const becomes = {
      atMicros: 1_600_000,
      intervention: { kind: 'drop', message: 'n1>n2#900' },
    } as const;
    const impossible = {
      ...edit,
      becomes,
      scenario: { ...edit.scenario, script: [becomes] },
    };
    expect(pageSession.edit(impossible, 'script')).toBe(false);
    expect(state().actionError).toMatchObject({ place: 'script' });
    expect(pageSession.treeNow()).toBe(before);
  });
});

describe('undo', () => {
  it('reverts interventions one by one, and redo reapplies them', () => {
    pageSession.seekTo(300_000);
    pageSession.intervene(kill);
    const once = run().fingerprint();
    pageSession.seekTo(600_000);
    pageSession.intervene({ kind: 'kill', node: 'n2' });
    const twice = run().fingerprint();
    pageSession.undo();
    expect(run().nowMicros).toBe(600_000);
    expect(kinds()).toEqual(['kill', 'pause']);
    pageSession.undo();
    expect(kinds()).toEqual(['pause']);
    expect(state()).toMatchObject({ canUndo: false, canRedo: true });
    pageSession.redo();
    expect(run().world.node('n1').status).toBe('down');
    expect(playedAfresh(run().scenario, 300_000)).toBe(once);
    pageSession.redo();
    pageSession.seekTo(600_000);
    expect(run().fingerprint()).toBe(twice);
    expect(state()).toMatchObject({ canUndo: true, canRedo: false });
  });

  it('reverts a seed change and a disabled rule', () => {
    pageSession.seekTo(500_000);
    const before = run().fingerprint();
    expect(restartWithSetupChange(pageSession, { seed: 8 })).toBe(true);
    expect(
      restartWithSetupChange(pageSession, { rulesOff: raft.rules.slice(0, 1).map(({ id }) => id) }),
    ).toBe(true);
    pageSession.undo();
    expect(run().scenario.rulesOff).toBeUndefined();
    expect(run().scenario.seed).toBe(8);
    pageSession.undo();
    expect(run().scenario).toBe(scenario);
    expect(run().fingerprint()).toBe(before);
  });

  it('restores a deleted branch with its name', () => {
    pageSession.forkHere();
    pageSession.rename(1, 'mine');
    pageSession.remove(1);
    expect(names()).toEqual(['main']);
    pageSession.undo();
    expect(names()).toEqual(['main', '  mine']);
    expect(currentBranch(pageSession.treeNow()).name).toBe('mine');
  });

  it('reverts a rename, and keeps it when a later action is undone', () => {
    pageSession.rename(0, 'as it was');
    pageSession.intervene(kill);
    pageSession.undo();
    expect(names()).toEqual(['as it was']);
    pageSession.undo();
    expect(names()).toEqual(['main']);
    pageSession.redo();
    expect(names()).toEqual(['as it was']);
  });

  it('records no step for an empty or unchanged name', () => {
    pageSession.rename(0, '   ');
    pageSession.rename(0, 'main');
    expect(state().canUndo).toBe(false);
  });

  it('clears the redo stack after a new action', () => {
    pageSession.intervene(kill);
    pageSession.undo();
    pageSession.intervene({ kind: 'kill', node: 'n2' });
    expect(state().canRedo).toBe(false);
  });

  it('does not reach into another scenario', () => {
    pageSession.intervene(kill);
    pageSession.open(raft, { ...scenario, seed: 9 }, 0, { isPausePressed: true });
    expect(state().canUndo).toBe(false);
    pageSession.undo();
    expect(run().scenario.seed).toBe(9);
  });
});

describe('a run location', () => {
  it('contains the current state of all branches', () => {
    pageSession.seekTo(900_000);
    pageSession.seekTo(400_000);
    pageSession.intervene(kill);
    const [entry] = pageSession.scriptNow().scenario.script;
    if (entry === undefined) throw new Error('The script is empty.');
    pageSession.edit(setEntryEnabled(pageSession.scriptNow(), entry, false));
    const place = pageSession.currentPlace();
    expect(place?.tree.branches.map(({ scenario: { script } }) => script.length)).toEqual([
      1, 2, 1,
    ]);
    expect(currentBranch(place?.tree ?? pageSession.treeNow()).scenario).toBe(place?.scenario);
  });
});

it('does not fork after a search that looked ahead over several frames', () => {
  tickClock(1_000);
  const lookAhead = function* () {
    run().advanceTo(1_000_000);
    yield;
    yield;
  };
  pageSession.playback.search(lookAhead(), () => ({ atMicros: 500_000, eventCount: null }));
  while (state().pendingSeek !== null) pageSession.frame(16);
  expect(run().nowMicros).toBe(500_000);
  pageSession.intervene(kill);
  expect(names()).toHaveLength(1);
});
