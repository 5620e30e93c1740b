import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { milliseconds, seconds } from '../data/time.ts';
import type { Intervention, ScriptEntry } from '../scenario/intervention.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { randomScenario } from '../testing/random-scenario.ts';
import { relay } from '../testing/relay.ts';
import { Run } from './run.ts';

const bounds = { nodes: [1, 2, 3], untilMicros: milliseconds(500), mostEntries: 12 };

const plain: Scenario = {
  protocol: 'relay',
  seed: 7,
  nodes: 3,
  clients: [
    { workload: { everyMicros: [50_000, 90_000], keys: ['x'], operations: ['put', 'get'] } },
  ],
  script: [],
  untilMicros: seconds(3),
};

/** Checkpoints are frequent, so that even a short run has many. */
const dense = { eventsBetweenCheckpoints: 20 };

/** Two instants have so many events that checkpoints fall in the middle of them. */
const busy: Scenario = {
  ...plain,
  script: (['n1', 'n2'] as const).flatMap((node, place) => {
    const atMicros = 3_000 + 1_000 * place;
    const at = (intervention: Intervention, afterStep?: number): ScriptEntry => ({
      atMicros,
      ...(afterStep === undefined ? {} : { afterStep }),
      intervention,
    });
    return [
      ...Array.from({ length: 40 }, () => at({ kind: 'heal' })),
      at({ kind: 'fireTimer', node, timer: 'tick' }),
      // The node is paused before its timer fires.
      at({ kind: 'pause', node }, 41),
      { atMicros: 8_000, intervention: { kind: 'resume', node } },
    ];
  }),
  untilMicros: seconds(1),
};

const atOnce = (scenario: Scenario): Run => {
  const run = Run.start(relay, scenario, dense);
  run.advanceTo(scenario.untilMicros);
  return run;
};

const visible = ({ world }: Run) => ({
  nodes: world.nodeIds.map((id) => world.node(id)),
  messages: world.messages(),
  next: world.nextEventMicros(),
});

describe('a run with frequent checkpoints reaches the same world', () => {
  it('after any sequence of seeks', () => {
    fc.assert(
      fc.property(
        randomScenario(relay, bounds),
        fc.array(fc.nat(bounds.untilMicros), { minLength: 1, maxLength: 12 }),
        (scenario, moments) => {
          const sought = Run.start(relay, scenario, dense);
          for (const moment of moments) {
            sought.seekTo(moment);
            const played = Run.start(relay, scenario);
            played.advanceTo(moment);
            expect(sought.nowMicros).toBe(moment);
            expect(sought.fingerprint()).toBe(played.fingerprint());
            expect(sought.eventCount).toBe(played.eventCount);
            expect(visible(sought)).toEqual(visible(played));
          }
          sought.seekTo(scenario.untilMicros);
          const whole = atOnce(scenario);
          expect(sought.fingerprint()).toBe(whole.fingerprint());
          expect([...sought.records]).toEqual([...whole.records]);
        },
      ),
      { numRuns: 60 },
    );
  });

  it('after each event, from any starting position', () => {
    const whole = Run.start(relay, busy, dense);
    whole.advanceTo(busy.untilMicros);
    const prints: string[] = [];
    const stepwise = Run.start(relay, busy);
    const first = stepwise.eventCount;
    do prints[stepwise.eventCount] = stepwise.fingerprint();
    while (stepwise.stepForward() !== null);
    expect(whole.records.length).toBeGreaterThan(100);
    fc.assert(
      fc.property(fc.array(fc.integer({ min: first, max: prints.length - 1 })), (places) => {
        for (const place of places) {
          whole.seekToEvent(place);
          expect(whole.eventCount).toBe(place);
          expect(whole.fingerprint()).toBe(prints[place]);
          // A checkpoint that lost its position within the instant would misplace the following
          // events.
          whole.advanceTo(whole.nowMicros);
          expect(whole.fingerprint()).toBe(prints[whole.eventCount]);
        }
      }),
      { numRuns: 60 },
    );
  });

  it('with disks so slow that replies wait for one write while others start', () => {
    const slow: Scenario = {
      ...plain,
      nodes: 1,
      clients: Array.from({ length: 4 }, () => ({
        workload: { everyMicros: [20_000, 30_000], keys: ['x'], operations: ['put', 'get'] },
      })),
      diskMicros: [80_000, 120_000],
    };
    const run = Run.start(relay, slow, dense);
    run.advanceTo(slow.untilMicros);
    const print = run.fingerprint();
    for (let micros = 0; micros < slow.untilMicros; micros += milliseconds(100)) {
      run.seekTo(micros);
      run.advanceTo(slow.untilMicros);
      expect(run.fingerprint()).toBe(print);
    }
  });

  it('replays records with the current script, regardless of earlier replays', () => {
    fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(seconds(3)), fc.nat(150), fc.constantFrom('n1', 'n2')), {
          minLength: 1,
          maxLength: 3,
        }),
        (changes) => {
          const run = Run.start(relay, plain, { ...dense, mostRecords: 60 });
          run.advanceTo(plain.untilMicros);
          for (const [changedAt, asked, node] of changes) {
            // An early record, which must be replayed with the current script.
            expect(run.records.at(asked)).toBeDefined();
            run.seekTo(changedAt);
            const { revision } = run.records;
            const [kept, known] = [run.eventCount, run.records.length];
            const entry = run.intervene({ kind: 'kill', node });
            expect(run.records.at(kept)).toMatchObject({ kind: 'intervention', entry });
            if (kept < known) expect(run.records.keptSince(revision)).toBe(kept);
            run.intervene({ kind: 'restart', node });
            run.advanceTo(plain.untilMicros);
            expect(run.scenario.script).toContain(entry);
          }
          const fresh = Run.start(relay, run.scenario);
          fresh.advanceTo(plain.untilMicros);
          expect([...run.records]).toEqual([...fresh.records]);
          for (const { index, atMicros, cause } of fresh.records) {
            expect(run.events.atMicrosOf(index)).toBe(atMicros);
            expect(run.events.causeOf(index)).toBe(cause);
          }
          const first = Math.min(...run.scenario.script.map((entry) => entry.atMicros));
          const shared = run.sharedAtLeast(atOnce(plain));
          expect(shared).toBeLessThanOrEqual(run.events.countUntil(first));
        },
      ),
      { numRuns: 8 },
    );
  });
});

it('replaces the cached records after a change in the middle of an interval', () => {
  const run = Run.start(relay, plain);
  run.advanceTo(plain.untilMicros);
  run.seekTo(seconds(1));
  run.intervene({ kind: 'kill', node: 'n1' });
  run.advanceTo(plain.untilMicros);
  expect([...run.records]).toEqual([...atOnce(run.scenario).records]);
});
