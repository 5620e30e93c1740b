import { expect, it } from 'vitest';
import type { Intervention, ScriptEntry } from '../scenario/intervention.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { brokenAssumption, withAssumption } from './assumptions.ts';
import type { Guarantee } from './parts/properties.ts';

const broken = (
  about: ReturnType<typeof protocol>,
  script: readonly ScriptEntry[],
  verdict: string,
  atMicros: number,
  settings: Pick<Scenario, 'diskSettings' | 'network'> = {},
) =>
  brokenAssumption(
    about,
    { script, scenario: { nodes: 4, ...settings }, parameters: { mode: 'fast' } },
    verdict,
    atMicros,
  );

const under = ['crashes', 'restarts'] as const;
const protocol = (...guarantees: readonly Guarantee[]) => ({ title: 'Raft', guarantees });
const safe = protocol({ verdict: 'safe', under, holds: true });
const wiped = { atMicros: 410_000, intervention: { kind: 'wipeDisk', node: 'n2' } } as const;

it('names the intervention and the assumption that it violated', () => {
  expect(broken(safe, [wiped], 'safe', 500_000)).toBe(
    'after n2’s disk was wiped at 0.410 s: Raft assumes stable storage',
  );
});

it('lists every broken assumption, with the faults that broke it', () => {
  const jump = {
    atMicros: 0,
    intervention: { kind: 'jumpClock', node: 'n1', byMicros: 1 },
  } as const;
  expect(broken(safe, [jump, wiped, { ...wiped, atMicros: 420_000 }], 'safe', 500_000)).toBe(
    'after n1’s clock jumped at 0.000 s: Raft assumes bounded clock drift; nor after n2’s disk was wiped at 0.410 s and n2’s disk was wiped at 0.420 s: Raft assumes stable storage',
  );
});

it('names the assumption if only other parameter values tolerate the fault', () => {
  const drifts = ['clock-drift'] as const;
  const clock = { atMicros: 0, intervention: { kind: 'setClock', node: 'n1', rate: 2 } } as const;
  const leased = (mode: string) =>
    protocol(
      { verdict: 'safe', under: [...under, ...drifts], holds: true },
      { verdict: 'safe', under: drifts, holds: false, parameters: { mode } },
    );
  const said = 'with these parameters assumes bounded clock drift';
  expect(broken(leased('fast'), [clock], 'safe', 1)).toContain(said);
  expect(broken(leased('slow'), [clock], 'safe', 1)).toBeNull();
});

it('takes held messages for a delay, and a timer that is fired by hand for clock drift', () => {
  const fire = { kind: 'fireTimer', node: 'n1', timer: 'lease' };
  const byHand = { kind: 'hold', byHand: true };
  const said = (about, ...interventions) =>
    broken(
      about,
      interventions.map((intervention) => ({ atMicros: 0, intervention })),
      'safe',
      1,
    );
  const early = 'after n1’s timer fired early at 0.000 s: Raft assumes bounded clock drift';
  expect(said(safe, byHand, fire)).toBe(early);
  expect(said(safe, byHand, { kind: 'release' }, fire)).toBeNull();
  const inRounds = protocol({ verdict: 'safe', under, holds: true, delayBound: 'round' });
  expect(said(inRounds, fire)).toBe(early);
  expect(said(inRounds, { kind: 'hold' })).toBe(
    'after messages were held at 0.000 s: Raft assumes bounded message delay',
  );
});

it('ignores interventions without effect, and client links for server properties', () => {
  const fragile = protocol({ verdict: 'x/safe', under: ['crashes'], holds: true });
  const said = (...interventions: readonly Intervention[]) =>
    broken(
      fragile,
      interventions.map((intervention) => ({ atMicros: 0, intervention })),
      'x/safe',
      1,
    );
  expect(said({ kind: 'restart', node: 'n1' })).toBeNull();
  expect(said({ kind: 'kill', node: 'n1' }, { kind: 'restart', node: 'n1' })).toContain(
    'restarted',
  );
  expect(said({ kind: 'kill', node: 'leader' }, { kind: 'restart', node: 'n1' })).toContain(
    'restarted',
  );
  expect(said({ kind: 'kill', node: 'n1' }, { kind: 'pause', node: 'n1' })).toBeNull();
  expect(said({ kind: 'cut', from: 'n3', to: 'c2' })).toBeNull();
  expect(said({ kind: 'drop', message: 'c1>n2#1' })).toBeNull();
  expect(said({ kind: 'cut', from: 'n3', to: 'n2' })).toContain('cut');
});

it('ignores later faults, tolerated faults and properties that are not guaranteed', () => {
  expect(broken(safe, [wiped], 'safe', 400_000)).toBeNull();
  const bearing = protocol({ verdict: 'safe', under: [...under, 'lost-writes'], holds: true });
  expect(broken(bearing, [wiped], 'safe', 500_000)).toBeNull();
  const denied = protocol({ verdict: 'safe', under, holds: false });
  expect(broken(denied, [wiped], 'safe', 500_000)).toBeNull();
});

it.each<[Intervention, string | null]>([
  [{ kind: 'kill', node: 'n1' }, null],
  [{ kind: 'pause', node: 'n1' }, 'n1 was paused at 0.000 s: Raft assumes no process pauses'],
  [
    { kind: 'partition', groups: [['n1']] },
    'the network was partitioned at 0.000 s: Raft assumes no network partitions',
  ],
  [{ kind: 'setLink', settings: { loss: 0.1 } }, 'no message loss'],
  [{ kind: 'setLink', settings: { loss: 0 } }, null],
  [{ kind: 'delay', message: 'n1>n2#1', byMicros: 1 }, 'a message was delayed at 0.000 s'],
  [{ kind: 'setClock', node: 'n1', rate: 1 }, null],
  [{ kind: 'setClock', node: 'n1', rate: 2 }, 'n1’s clock ran at 2 times its rate'],
  [{ kind: 'loseUnsynced', node: 'n1' }, 'n1’s disk lost synced writes'],
])('%j', (intervention, said) => {
  const found = broken(safe, [{ atMicros: 0, intervention }], 'safe', 1);
  if (said === null) expect(found).toBeNull();
  else expect(found).toContain(said);
});

it.each<[Pick<Scenario, 'diskSettings' | 'network'>, string | null]>([
  [{ network: { loss: 0.1 } }, 'where links lose messages: Raft assumes no message loss'],
  [
    { network: { duplication: 0.1 } },
    'where links duplicate messages: Raft assumes no message duplication',
  ],
  [{ network: { reordering: 0.1 } }, 'where links reorder messages: Raft assumes'],
  [{ diskSettings: { n2: { failure: 0.1 } } }, 'where n2’s disk loses synced writes'],
  [{ diskSettings: { n2: { queue: true } }, network: { loss: 0 } }, null],
])('set from the start: %j', (settings, said) => {
  const found = broken(safe, [wiped], 'safe', 1, settings);
  if (said === null) expect(found).toBeNull();
  else expect(found).toContain(said);
  const bearing = protocol({
    verdict: 'safe',
    under: ['loss', 'duplication', 'reordering', 'lost-writes'],
    holds: true,
  });
  expect(broken(bearing, [], 'safe', 1, settings)).toBeNull();
});

it('linearizability implies the other client-visible guarantees', () => {
  const linearizable = protocol({ verdict: 'linearizable', under, holds: true });
  expect(broken(linearizable, [wiped], 'no-lost-writes', 500_000)).not.toBeNull();
  expect(broken(linearizable, [wiped], 'raft/log-matching', 500_000)).toBeNull();
});

it('reports no assumption for a guarantee that needs other parameters', () => {
  const slow = protocol({ verdict: 'safe', under, holds: true, parameters: { mode: 'slow' } });
  expect(broken(slow, [wiped], 'safe', 500_000)).toBeNull();
});

it('names the Byzantine server that exceeded the fault threshold', () => {
  const bearing = { ...safe, title: 'PBFT', tolerates: () => 1 };
  const betray = (node: string, atMicros: number): ScriptEntry => ({
    atMicros,
    intervention: { kind: 'betray', node, behaviour: 'silent' },
  });
  const twice = [betray('n1', 0), betray('n1', 10)];
  expect(broken(bearing, twice, 'safe', 2_000_000)).toBeNull();
  expect(broken(bearing, [...twice, betray('n3', 1_000_000)], 'safe', 2_000_000)).toBe(
    'after n3 turned Byzantine at 1.000 s: PBFT tolerates 1 of 4 servers',
  );
  expect(broken(bearing, [...twice, betray('n3', 1_000_000)], 'safe', 500_000)).toBeNull();
});

it('is appended to a sentence', () => {
  expect(withAssumption('n1 lost x.', 'after a fault')).toBe(
    'n1 lost x. The guarantee does not apply after a fault.',
  );
  expect(withAssumption('n1 lost x.', null)).toBe('n1 lost x.');
});

it('takes a destroyed server for a crashed one, except where writes must last', () => {
  const destroyed = ['n1', 'n2'].map((node) => ({
    atMicros: 410_000,
    intervention: { kind: 'kill', node, destroys: true } as const,
  }));
  const durable = {
    ...safe,
    guarantees: safe.guarantees.map((each) => ({ ...each, verdict: 'no-lost-writes' })),
  };
  expect(broken(safe, destroyed, 'safe', 500_000)).toBeNull();
  expect(broken(durable, destroyed, 'no-lost-writes', 500_000)).toBe(
    'after 2 servers were destroyed at 0.410 s: Raft assumes surviving disks',
  );
});
