import { expect, it } from 'vitest';
import { cops } from '../../../protocols/cops/index.ts';
import { scenarioOf, storyRun } from '../../../protocols/testing/scenario-runs.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import { Run } from '../../../sim/run/run.ts';
import { unresolvedTimeouts } from './timeouts.ts';
import { longWaitingClients } from './verdicts.ts';

const clientsAt = (run: Run, micros: number) => {
  run.seekTo(micros);
  return [...new Set(unresolvedTimeouts(run).map(({ client }) => client))];
};

it('reports a client at every moment while some of its requests keep timing out', () => {
  const run = Run.start(cops, {
    ...scenarioOf(cops, 'playground'),
    script: [
      { atMicros: seconds(1), intervention: { kind: 'kill', node: 'n1' } },
      { atMicros: seconds(8), intervention: { kind: 'restart', node: 'n1' } },
    ],
  });
  run.advanceTo(seconds(10));
  const first = run.operations.find(({ outcome }) => outcome === 'unknown');
  expect(clientsAt(run, first.completedAtMicros - 1)).toEqual([]);
  let withoutLongWait = 0;
  for (let at = first.completedAtMicros; at < seconds(8); at += milliseconds(100)) {
    expect(clientsAt(run, at), `at ${at}`).toEqual([first.client]);
    if (longWaitingClients(run).length === 0) withoutLongWait++;
  }
  expect(withoutLongWait).toBeGreaterThan(0);
  expect(clientsAt(run, seconds(9))).toEqual([]);
});

it('drops a timeout after a reply to a like request, or when it is old', () => {
  const story = (later: string) =>
    storyRun(
      cops,
      `# (ends 12 s)\nwith nodes 4, clients 1, attempts 1\n10 ms crash n1\n20 ms c1 put x=1 to n1\n1 s c1 ${later}`,
    );
  expect(clientsAt(story('put x=2 to n3'), seconds(2))).toEqual([]);
  const run = story('get x to n3');
  expect(clientsAt(run, seconds(2))).toEqual(['c1']);
  expect(clientsAt(run, seconds(12))).toEqual([]);
});
