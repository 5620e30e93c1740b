import fc from 'fast-check';
import { expect, it } from 'vitest';
import { readSchedule } from '../../check/schedules/read-schedule.ts';
import { concurrencyControl } from '../../protocols/concurrency-control/index.ts';
import { Run } from '../../sim/run/run.ts';
import { encodeLink } from '../links/encode-link.ts';
import { decodeLink } from '../links/link.ts';
import { resolveLink } from '../links/resolve-link.ts';
import { playSchedule } from './play-schedule.ts';
import { scheduleScenario, withTimestampsByNumber } from './schedule-scenario.ts';

const repliesOf = (schedule, method): string =>
  playSchedule(schedule, method)
    .map(({ reply }) => reply)
    .join(' ');
const { schedule: overtaking } = readSchedule('r1(x) w2(x) r3(x) c1 c2 c3');

it('can take the timestamps from the transactions’ numbers', () => {
  const { schedule } = readSchedule('r2(x) r1(x) w1(x)');
  expect(repliesOf(schedule, 'timestamp-ordering')).toBe('100 100 ok');
  expect(repliesOf(withTimestampsByNumber(schedule), 'timestamp-ordering')).toBe(
    'ok ok 100 100 fail',
  );
});

it.each(['two-phase-locking', 'wound-wait'])(
  'queues a reader, but not an upgrade, behind a writer under %s',
  (method) => {
    expect(repliesOf(overtaking, method)).toBe('100 ok 2 ok ok ok');
    expect(repliesOf(readSchedule('r1(x) w2(x) r3(x) w1(x) c1 c2 c3').schedule, method)).toBe(
      '100 ok 2 ok ok ok ok',
    );
  },
);

it.each([
  [1, true],
  [2, false],
])('opens a link or file of revision %i with its own order of locks', async (revision, aborts) => {
  const { hash } = encodeLink(
    {
      scenario: scheduleScenario(overtaking, 'wound-wait'),
      atMicros: 0,
      eventCount: null,
      revision,
    },
    [],
  );
  const { scenario } = await resolveLink(decodeLink(hash), async () => concurrencyControl);
  const run = Run.start(concurrencyControl, scenario);
  run.advanceTo(scenario.untilMicros);
  expect(run.operations.some(({ outcome }) => outcome === 'fail')).toBe(aborts);
  const file = Run.start(concurrencyControl, {
    ...scheduleScenario(overtaking, 'wound-wait'),
    revision,
  });
  file.advanceTo(scenario.untilMicros);
  expect(file.operations).toEqual(run.operations);
});

it.each(['two-phase-locking', 'wait-die', 'wound-wait'])(
  'leaves no step in a queue under %s',
  (method) => {
    const step = fc.tuple(
      fc.constantFrom('r#(x)', 'w#(x)', 'r#(y)', 'w#(y)', 'w#(z)', 'r#(x..z)'),
      fc.constantFrom(...'1234'),
    );
    fc.assert(
      fc.property(fc.array(step, { minLength: 8, maxLength: 12 }), (steps) => {
        const text = `${steps.map(([form, number]) => form.replace('#', number)).join(' ')} c3 c1 c4 c2`;
        expect(repliesOf(readSchedule(text).schedule, method)).not.toContain('blocked');
      }),
      { numRuns: 40 },
    );
  },
);
