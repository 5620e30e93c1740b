import { expect, it } from 'vitest';
import { runToCompletion } from '../../narration/index.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadSource } from '../../sandbox/protocol/register.ts';
import { machineFile } from '../../sandbox/protocol/testing/machine-file.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { placeholderProtocolFor } from './placeholder-protocol.ts';
import { replayActionsOnNewCode } from './replay.ts';

const errorOf = (work: () => unknown): unknown => {
  try {
    return work();
  } catch (error) {
    return error;
  }
};

it('gives code that cannot start a run with its error, whose actions the corrected code gets', async () => {
  const source = machineFile({ top: 'const seen = new Set();' });
  const broken = await loadSource(source.replace('count: 0', 'count: seen.add(1).size'));
  const script = [{ atMicros: seconds(1), intervention: { kind: 'kill', node: 'n1' } }];
  const scenario = { ...freePlayOf(broken).scenario, script };
  const error = errorOf(() => Run.start(broken, scenario));
  const shown = Run.start(placeholderProtocolFor(broken, error), scenario);
  expect(shown.protocol.code).toBe(broken.code);
  expect(error.message).toMatch(/your code:5.*cannot change/);
  expect(() => shown.advanceTo(seconds(2))).toThrow(error.message);
  expect(
    runToCompletion(replayActionsOnNewCode(await loadSource(source), shown)).run.scenario.script,
  ).toEqual(script);
});
