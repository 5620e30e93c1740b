import { afterEach, expect, it } from 'vitest';
import { scenarioOfFind } from '../../hunt/found.ts';
import { findBreakingRun } from '../../hunt/own/searcher.ts';
import { runToCompletion } from '../../narration/index.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { protocols } from '../../protocols/index.ts';
import { runOptions } from '../../scenario/run-options.ts';
import { replayActionsOnNewCode } from '../../session/user-protocol/replay.ts';
import { Run } from '../../sim/run/run.ts';
import { loadMachine, MACHINES, TRY_CHANGES } from './machines.testing.ts';

// Test files share the registry.
const builtInCount = protocols.length;
afterEach(() => void (protocols as unknown[]).splice(builtInCount));

it.each(MACHINES)('replays a found run of %s on new code up to its violation', async (name) => {
  const faulty = await loadMachine(name, TRY_CHANGES[name]);
  const find = findBreakingRun(faulty, { scenario: freePlayOf(faulty).scenario }).shorten();
  const { atMicros } = find.sighting;
  const shown = Run.start(faulty, scenarioOfFind(find), runOptions);
  shown.advanceSome(atMicros, Number.POSITIVE_INFINITY);
  const replay = (protocol) => {
    const { run, ...place } = runToCompletion(replayActionsOnNewCode(protocol, shown));
    return { ...place, broken: run.broken.map(({ monitor }) => monitor.id) };
  };

  expect(replay(faulty)).toEqual({
    atMicros,
    gaps: [],
    broken: shown.broken.map(({ monitor }) => monitor.id),
  });
  expect(replay(await loadMachine(name))).toMatchObject({ atMicros, broken: [] });
});
