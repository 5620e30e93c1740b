import fc from 'fast-check';
import { expect, it } from 'vitest';
import { loadProtocol } from '../protocols/index.ts';
import { skipsIn } from '../sim/clients/skips.ts';
import { seconds } from '../sim/data/time.ts';
import { Run } from '../sim/run/run.ts';
import { readScenarioFile } from './files/read-file.ts';

const WORLD = 'world virginia n1 c1 | dublin n2 c2 | california n3 | tokyo n4 | pune n5';
const RAFT = `on raft
with electionTimeoutMinimum 1 s, electionTimeoutMaximum 2 s, heartbeatInterval 300 ms
0 s campaign n1`;

const play = async (lines, settings = {}) => {
  const text = `# A placed client (ends 40 s)\n${lines}`.replace(
    /^on .*/m,
    `$&\nwith nodes 5, clients 2, ${WORLD}, timeout 4 s, attempts 6, backoff 400 ms`,
  );
  const { protocol, scenario, problem } = await readScenarioFile(text, loadProtocol);
  expect(problem).toBeUndefined();
  const run = Run.start(protocol, { ...scenario, ...settings }, { monitors: false });
  do run.advanceTo(run.nowMicros + seconds(5));
  while (run.operations.some(({ outcome }) => outcome === 'open'));
  const { completedAtMicros, invokedAtMicros, outcome } = run.operations.at(-1);
  const records = [...run.records];
  return {
    outcome,
    micros: completedAtMicros - invokedAtMicros,
    skips: records.flatMap(skipsIn),
    asked: records.flatMap(({ sent }) =>
      sent.flatMap(({ message, to }) => (message.type === 'request' ? to : [])),
    ),
  };
};

it.each([
  ['crash n1', 'down'],
  ['cut n1>c1', 'cut-off'],
])('skips its nearest server after %s', async (fault, reason) => {
  const { micros, outcome, skips } = await play(`on abd\n1 s ${fault}\n2 s c1 put x=1`);
  expect({ outcome, skips }).toEqual({ outcome: 'ok', skips: [{ server: 'n1', reason }] });
  expect(micros).toBeLessThan(seconds(1));
});

it('cannot tell that a server is paused, and waits for its timeout', async () => {
  const lines = 'on abd\n1 s pause n1\n2 s c1 put x=1';
  const { asked, micros, skips } = await play(lines);
  expect({ asked, skips }).toEqual({ asked: ['n1', 'n2'], skips: [] });
  expect(micros).toBeGreaterThan(seconds(4));
  expect((await play(lines, { engineRevision: 1 })).asked).toEqual(['n2']);
});

it('skips a crashed leader to which it is redirected', async () => {
  const lines = `${RAFT}\n2 s crash n1\n2 s c2 put x=1`;
  const { asked, micros, outcome, skips } = await play(lines);
  expect({ outcome, skips }).toEqual({ outcome: 'ok', skips: [{ server: 'n1', reason: 'down' }] });
  expect(asked).not.toContain('n1');
  expect(micros).toBeLessThan(seconds(4));
  expect((await play(lines, { engineRevision: 1 })).asked.slice(0, 2)).toEqual(['n2', 'n1']);
});

it('follows a redirect to a paused leader', async () => {
  const { asked, skips } = await play(`${RAFT}\n2 s pause n1\n2 s c2 put x=1`);
  expect({ asked: asked.slice(0, 2), skips }).toEqual({ asked: ['n2', 'n1'], skips: [] });
});

it('asks a server that the script names, although it is down', async () => {
  const { asked } = await play('on abd\n1 s crash n1\n2 s c1 put x=1 to n1');
  expect(asked[0]).toBe('n1');
});

it('never gives up before a client that had waited out every attempt', async () => {
  const lost = fc.subarray(['n2', 'n3', 'n4', 'n5'], { minLength: 2, maxLength: 3 });
  const property = fc.asyncProperty(
    lost,
    fc.constantFrom('crash', 'isolate'),
    fc.nat(2_000),
    async (others, fault, delay) => {
      const faults = ['n1', ...others].map((id) => `${fault} ${id}`);
      const cuts = fault === 'isolate' ? ['n1', ...others].map((id) => `cut c2<>${id}`) : [];
      const { micros, outcome, skips } = await play(
        `${RAFT}\n2 s ${[...faults, ...cuts].join(', ')}\n${2_001 + delay} ms c2 put x=1`,
      );
      expect(outcome).toBe('unknown');
      expect(skips).not.toEqual([]);
      expect(micros).toBeGreaterThanOrEqual(6 * seconds(4));
      expect(micros).toBeLessThanOrEqual(7 * seconds(4));
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 12 });
});
