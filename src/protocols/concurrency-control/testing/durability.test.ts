import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { concurrencyControl } from '../index.ts';

it.each([
  ['commit', 'n2', 'violated'],
  ['commit', 'n1', 'holds'],
  ['commit', 'n3', 'holds'],
  ['abort', 'n2', 'not-applicable'],
  ['read y', 'n2', 'not-applicable'],
])('judges a write to n2, then %s and a wipe of %s, as %s', (step, server, status) => {
  const run = storyRun(
    concurrencyControl,
    `# A lost disk (ends 3 s)
    with nodes 3
    50 ms c1 write x=70
    200 ms c1 ${step}
    1 s crash ${server}
    1.1 s wipe ${server}
    1.2 s restart ${server}`,
  );
  expect(judgeRun(run, { properties: ['no-lost-writes'] })).toMatchObject([
    { status, promised: false },
  ]);
});
