import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Run } from '../../../sim/run/run.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { raft } from '../index.ts';

const commitsIn = ({ effects }) => effects.filter(({ id }) => id?.startsWith('commit'));

const play = (lines) =>
  storyRun(
    raft,
    `# (ends 2 s)\nwith nodes 3, latency 10 ms, writeInParallel\n0 s campaign n1\n1 s disk n1 latency 60 ms\n${lines}\n1.001 s c1 put x=1 to n1`,
  );

const findCommits = (run) =>
  [...run.records].filter((record) => commitsIn(record).some(({ outcome }) => outcome));

it('reports a commit that counts the leader when its disk write completes', () => {
  const commits = findCommits(play('1 s cut n1>n3'));
  expect(commits).toMatchObject([{ kind: 'diskDone', node: 'n1', atMicros: 1_071_000 }]);
  expect(raft.narrate(commits[0]).text).toMatch(/^commits .*n1 and n2 store it/);
});

it('reports it sooner if the followers alone are a majority', () => {
  const commits = findCommits(play(''));
  expect(commits).toMatchObject([{ kind: 'deliver', node: 'n1' }]);
  expect(commits[0].atMicros).toBeLessThan(1_040_000);
});

it('reports none if the leader crashes first', () => {
  const run = play('1 s cut n1>n3\n1.05 s crash n1 n2');
  expect(run.world.node('n1').state.context.commitIndex).toBe(2);
  expect(findCommits(run)).toEqual([]);
});

it('reports every commit, and each only once a majority has it on disk', () => {
  const disk = fc
    .constantFrom(0, 500, 20_000, 45_000)
    .map((most) => ({ latencyMicros: [most / 2, most] }));
  const workload = {
    everyMicros: [5_000, 60_000],
    keys: ['x'],
    operations: ['put'],
    untilMicros: 1_200_000,
  };
  const property = fc.property(
    fc.nat(999),
    fc.boolean(),
    fc.array(disk, { minLength: 3, maxLength: 3 }),
    (seed, writeInParallel, disks) => {
      const run = Run.start(
        raft,
        {
          protocol: 'raft',
          seed,
          nodes: 3,
          parameters: { writeInParallel },
          diskSettings: Object.fromEntries(disks.map((each, index) => [`n${index + 1}`, each])),
          clients: [{ workload }, { workload }],
          script: [],
          untilMicros: 2_000_000,
        },
        { monitors: false },
      );
      const servers = () => ['n1', 'n2', 'n3'].map((id) => run.world.node(id));
      let reported = 0;
      for (let record = run.stepForward(); record; record = run.stepForward())
        for (const {
          data: { entry, last },
        } of commitsIn(record)) {
          const copies = servers().filter(
            ({ durable }) => durable?.log.at(last - 1)?.term === entry.term,
          );
          expect(copies.length).toBeGreaterThanOrEqual(2);
          reported = Math.max(reported, last);
        }
      expect(reported).toBe(Math.max(...servers().map(({ state }) => state.context.commitIndex)));
    },
  );
  fc.assert(property, { seed: 1, numRuns: 25 });
});
