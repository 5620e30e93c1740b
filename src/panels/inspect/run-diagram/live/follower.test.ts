import { expect, it, onTestFinished, vi } from 'vitest';
import { runToCompletion } from '../../../../narration/index.ts';
import { raft } from '../../../../protocols/raft/index.ts';
import { storyRun } from '../../../../protocols/testing/scenario-runs.ts';
import { Run } from '../../../../sim/run/run.ts';
import { buildRunDiagram } from '../build.ts';
import { describeRunDiagram } from '../describe.ts';
import { buildDiagramUpTo } from '../latest.ts';
import { readRunPositionFacts } from '../moment.ts';
import { MessageTracer } from '../tracer.ts';
import { IncrementalDiagramBuilder } from './follower.ts';

const follow = (story: string) => {
  const run = storyRun(raft, story);
  run.advanceTo(run.scenario.untilMicros);
  const follower = new IncrementalDiagramBuilder(run, true);
  const read = (): string => {
    while (!follower.step());
    return describeRunDiagram(follower.diagram).join('\n');
  };
  return { follower, read, run };
};

it('keeps later rounds after going back, until an action replaces them', () => {
  const { follower, read, run } = follow('# (ends 2 s)\n1 s c1 put x=1');
  const whole = read();
  run.seekTo(1_001_000);
  expect(read()).toBe(whole);
  run.intervene({ kind: 'kill', node: 'n2' });
  expect(follower.diagram).toBeUndefined();
  expect(read()).toContain('crash n2');
  expect(read()).not.toContain('AppendEntries');
});

it('drops the first actions of a long run, and finds them again on the way back', () => {
  const writes = Array.from({ length: 20 }, (_, at) => `${1_000 + 200 * at} ms c1 put x=${at}`);
  const { follower, read, run } = follow(`# (ends 6 s)\n${writes.join('\n')}`);
  expect(read()).toMatch(/x=18.*x=19.*the run before/s);
  while (follower.hasEarlier) {
    run.seekToEvent(follower.diagram.firstEvent);
    read();
  }
  expect(read()).toContain('x=0');
});

it('shows the last action among long silences', () => {
  expect(follow('# (ends 140 s)\n1 s c1 put x=1\n70 s c1 put x=2').read()).toContain('x=2');
});

it('reads each event once as the run grows, also among many heartbeats', () => {
  const story = '# (ends 9 s)\n1 s c1 put x=1\n2 s crash n3\n3 s restart n3\n8 s c1 put x=2';
  const run = Run.start(raft, storyRun(raft, story).scenario);
  const follower = new IncrementalDiagramBuilder(run, true);
  const extendTo = vi.spyOn(MessageTracer.prototype, 'extendTo');
  onTestFinished(() => extendTo.mockRestore());
  for (let millis = 1_010; millis < 9_000; millis += 190) {
    run.advanceTo(1_000 * millis);
    while (!follower.step());
  }
  const [tracer, ...others] = new Set(extendTo.mock.contexts);
  expect(others).toEqual([]);
  expect(follower.diagram).toEqual(buildRunDiagram(run));

  const { eventCount } = run;
  run.advanceTo(9_000_000);
  const moment = readRunPositionFacts(run);
  const between = vi.spyOn(run.records, 'between');
  runToCompletion(buildDiagramUpTo(moment, tracer));
  expect(between.mock.calls).toEqual([[eventCount, run.eventCount]]);
});
