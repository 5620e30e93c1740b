import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { scenarioOf } from '../../protocols/testing/scenario-runs.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { UpcomingMessagePredictor } from './upcoming-messages.ts';

it('lists exactly the messages that the run sends next, through its script, and leaves the run alone', () => {
  const scenario = scenarioOf(raft, 'wrong-side');
  const [run, whole] = [Run.start(raft, scenario), Run.start(raft, scenario)];
  whole.advanceTo(scenario.untilMicros);
  const scout = new UpcomingMessagePredictor();
  let listed = 0;
  for (let micros = 0; micros < scenario.untilMicros - 3_000; micros += 1_000) {
    run.advanceTo(micros);
    // The gaps let the run overtake the copy.
    scout.predictUntil(run, micros % 100_000 < 70_000 ? micros + 3_000 : null);
    const next = [...whole.records.between(run.eventCount, run.eventCount + 12)]
      .flatMap(({ sent }) => sent)
      .slice(0, scout.messages.length);
    const describe = (each: (typeof next)[number]) => [messageIdOf(each), each.arrivesAtMicros];
    expect(scout.messages.map(describe)).toEqual(next.map(describe));
    listed += next.length;
  }
  expect(listed).toBeGreaterThan(100);
  run.advanceTo(scenario.untilMicros);
  expect(run.fingerprint()).toBe(whole.fingerprint());
});
