import { expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { endingOfLastAction } from '../index.ts';
import { headlineOf, requestFatesAtEnding } from '../results.ts';

const play = async (id: string, story: string) => {
  const run = storyRun(await loadProtocol(id), `# (ends 5 s)\nwith free-play, nodes 3, ${story}`);
  const ending = await endingOfLastAction(run);
  const labels = requestFatesAtEnding(ending).map(({ result }) => result.label);
  return { run, labels, headline: headlineOf(ending) };
};

it('names a new-old inversion in the row, the headline and the verdict', async () => {
  const { headline, labels, run } = await play(
    'dynamo',
    'R 1, W 3, quorum strict\n1 s isolate n1\n1.1 s c1 put x=1 to n1\n1.2 s c2 get x to n1\n1.3 s c2 get x to n3',
  );
  expect(labels.slice(1)).toEqual(['Answered', 'Stale']);
  expect(headline).toContain('new-old inversion');
  expect(judgeRun(run, { properties: ['linearizable'] })[0].sentence).toContain(
    'new-old inversion',
  );
});

it('calls a read stale if it lacks an acknowledged append', async () => {
  const { labels } = await play(
    'primary-backup',
    'seed 42\n1 s c1 append l=a\n1.5 s partition n1 c1 | n2 n3 c2\n2.5 s c2 append l=b to n3\n3 s c1 get l to n1',
  );
  expect(labels.at(-1)).toBe('Stale');
});

it('tells reads in the order in which they began', async () => {
  const { headline } = await play(
    'send-to-all',
    'seed 42\n500 ms c1 put x=1\n1 s c1 get x to n1\n1.001 s c2 get y to n2',
  );
  expect(headline).toMatch(/read of x.*read of y/);
});

it('recalls an acknowledged write that the action before has lost', async () => {
  const { headline } = await play(
    'primary-backup',
    'acknowledge none\n1 s isolate n1\n1.02 s c1 put x=1 to n1\n2 s heal\n3 s c2 put y=2',
  );
  expect(headline).toContain('The acknowledged write x=1 was lost earlier.');
});
