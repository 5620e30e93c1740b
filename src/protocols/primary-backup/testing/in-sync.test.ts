import { expect, it } from 'vitest';
import { randomFaultScript } from '../../../scenario/random-faults.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import { Run } from '../../../sim/run/run.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { primaryBackupNode } from '../algorithm/primary-backup.ts';
import { primaryBackup } from '../index.ts';

const play = (endMillis: number, script: string) =>
  storyRun(primaryBackup, `# (ends ${endMillis} ms)\nwith by-hand, kafka\n${script}`);
const stateOf = (run: Run, id: string) => primaryBackupNode.of(run.world.node(id).state);
const outcomesOf = (run: Run) => run.operations.map(({ outcome }) => outcome);

it('waits for a lagging backup until the controller confirms its removal', () => {
  const script = '100 ms crash n2 n4, c1 put x=1 to n1';
  expect(outcomesOf(play(900, script))).toEqual(['open']);
  expect(outcomesOf(play(1100, `${script}\n900 ms restart n4`))).toEqual(['ok']);
});

// n1 proposes at 550 ms to take n2 back.
const rejoining = '100 ms cut n1<>n2\n490 ms heal';

it('waits for a returning backup before it learns that the controller has added it', () => {
  const run = play(700, `${rejoining}\n555 ms cut n4>n1 n1<>n2, c1 put x=1 to n1`);
  expect(stateOf(run, 'n4').metadata?.isr).toContain('n2');
  expect(stateOf(run, 'n1').metadata?.isr).not.toContain('n2');
  expect(outcomesOf(run)).toEqual(['open']);
});

it('rejects an expansion that the primary proposed before it restarted', () => {
  const run = play(
    900,
    `${rejoining}
    555 ms delay alterIsr by 320 ms, cut n1<>n2, crash n1, restart n1
    700 ms c1 put x=1 to n1`,
  );
  expect(outcomesOf(run)).toEqual(['ok']);
  expect(stateOf(run, 'n4').metadata).toMatchObject({ epoch: 2, isr: ['n1', 'n3'] });
});

it('does not commit an accepted write after the ISR falls below its minimum', () => {
  const script = '100 ms crash n2 n3, c1 put x=1 to n1';
  expect(outcomesOf(play(600, script))).toEqual(['open']);
  expect(outcomesOf(play(600, `with minInSync 1\n${script}`))).toEqual(['ok']);
});

it('keeps the ISR across a restart of the controller', () => {
  const run = play(900, '100 ms cut n1<>n2\n500 ms crash n1 n4, restart n4');
  expect(stateOf(run, 'n4').metadata?.primary).toBe('n3');
});

it('does not report a loss when a stale primary overwrites a copy outside the ISR', () => {
  const run = play(
    1500,
    `with minInSync 1, timeout 800 ms
    100 ms cut n1<>n2 n2<>n3 c1<>n2, c1 put x=1 to n1
    130 ms crash n1
    370 ms cut n2<>n4
    950 ms fire requestTimeout of c1
    1100 ms heal n1<>n2, isolate n1 from n3 n4, restart n1`,
  );
  expect(run.operations[0]).toMatchObject({ outcome: 'ok', answeredBy: 'n3' });
  expect(stateOf(run, 'n1').store.values.has('x')).toBe(false);
  expect(run.broken).toEqual([]);
});

it.each(
  [1, 2, 3, 4, 5, 6].flatMap((seed) => [
    [seed, 'push'],
    [seed, 'pull'],
  ]),
)('keeps every committed entry on the whole ISR (seed %i, %s)', (seed, transfer) => {
  const everyMicros = [milliseconds(20), milliseconds(80)] as const;
  const run = Run.start(primaryBackup, {
    protocol: primaryBackup.id,
    seed,
    nodes: 4,
    clients: [{ workload: { everyMicros, keys: ['x'], operations: ['put'] } }],
    parameters: {
      failover: 'controller',
      minInSync: 1 + (seed % 2),
      logKept: 3,
      transfer,
      fetchMode: 'longPoll',
    },
    diskMicros: [0, 0],
    script: randomFaultScript(seed, 4, seconds(3)),
    untilMicros: seconds(5),
  });
  for (let millis = 20; millis <= 5000; millis += 20) {
    run.advanceTo(milliseconds(millis));
    const { metadata, order } = stateOf(run, 'n4');
    const incomplete = metadata?.isr.filter((member) =>
      order.some((id) => {
        const { log, stable } = stateOf(run, id);
        return stateOf(run, member).log.epochAt(stable) !== log.epochAt(stable);
      }),
    );
    expect(incomplete).toEqual([]);
  }
  expect(stateOf(run, 'n4').metadata?.isr).toEqual(['n1', 'n2', 'n3']);
});

it.each([
  [
    'the controller loses its disk',
    '100 ms crash n2\n600 ms crash n4, wipe n4, restart n4 n2\n900 ms crash n3',
  ],
  ['the controller’s clock is set back', '300 ms crash n1\n350 ms jump n4 back by 10 s'],
  ['the primary’s clock is set back', '300 ms crash n2\n350 ms jump n1 back by 10 s'],
])('removes a crashed replica from the ISR after %s', (_, script) => {
  expect(outcomesOf(play(2500, `${script}\n1400 ms c1 put x=1`))).toEqual(['ok']);
});
