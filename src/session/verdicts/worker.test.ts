import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { runOptions } from '../../scenario/run-options.ts';
import { Run } from '../../sim/run/run.ts';
import { ConsistencyCheckScheduler } from './check-scheduler.ts';
import { IncrementalHistoryChecker } from './history-judge.ts';
import { createHistoryCheckWorker } from './worker.ts';

const deaths = {
  'goes silent': () => new Promise(() => {}),
  crashes: () => Promise.reject(new Error('Out of memory')),
};

const protocol = await loadProtocol('abd');
const { scenario } = protocol.scenarios.find(({ id }) => id === 'first-visit');

/** Checks a run in workers that die while `control.death` is set. */
const watch = () => {
  const control = { death: null, starts: 0, failure: null, judged: null };
  const judge = createHistoryCheckWorker(() => {
    const inside = new IncrementalHistoryChecker();
    control.starts += 1;
    let death = null;
    return {
      stop: () => {},
      call: async (_, request) => {
        death ??= control.death;
        return death ? death() : inside.take(request);
      },
    };
  });
  const run = Run.start(protocol, scenario, runOptions);
  const scheduler = new ConsistencyCheckScheduler(judge.nextRun(), run, {
    post: judge.tell,
    now: () => 0,
    later: () => () => {},
    onVerdicts: (judged) => Object.assign(control, { judged }),
  });
  judge.hear({
    onJudged: (judged) => scheduler.answer(judged),
    onDeath: (failure) => (failure ? Object.assign(control, { failure }) : scheduler.restart()),
  });
  const moveTo = (micros) => {
    run.advanceTo(micros);
    scheduler.checkIfDue(false);
  };
  return { control, judge, moveTo };
};

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('reportError', vi.fn());
});
afterEach(() => void vi.useRealTimers());

it.each(Object.entries(deaths))(
  'replaces a checker that %s, with the same verdicts',
  async (_, death) => {
    const [healthy, dying] = [watch(), watch()];
    for (const { moveTo } of [healthy, dying]) moveTo(scenario.untilMicros / 2);
    await vi.runAllTimersAsync();
    dying.control.death = death;
    for (const { moveTo } of [healthy, dying]) moveTo(scenario.untilMicros);
    dying.control.death = null;
    await vi.runAllTimersAsync();
    expect([healthy.control.starts, dying.control.starts]).toEqual([1, 2]);
    expect(dying.control.judged).toEqual({ ...healthy.control.judged, question: 3 });
  },
);

it.each(Object.entries(deaths))(
  'says so if every checker %s, and tries again for the next run',
  async (_, death) => {
    const { control, judge, moveTo } = watch();
    control.death = death;
    moveTo(scenario.untilMicros);
    await vi.runAllTimersAsync();
    expect(control).toMatchObject({
      starts: 3,
      judged: null,
      failure: expect.stringContaining('stopped'),
    });
    control.death = null;
    judge.nextRun();
    await vi.runAllTimersAsync();
    expect(control.judged.verdicts).not.toEqual([]);
  },
);
