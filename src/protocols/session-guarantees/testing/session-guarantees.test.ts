import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { describedIn, libraryRun, storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { sessionGuarantees } from '../index.ts';

const CHECKS = ['ryw', 'mr', 'wfr', 'mw'];

it.each([
  ['ryw', 'new-password'],
  ['mr', 'calendar-flickers'],
  ['wfr', 'answer-before-question'],
  ['mw', 'library-and-application'],
])('enforces %s without the other three checks', (name, story) => {
  const rulesOff = CHECKS.filter((other) => other !== name).map(
    (other) => `session-guarantees/check-${other}`,
  );
  expect(
    verdictOf(libraryRun(sessionGuarantees, story, { rulesOff }), `session-guarantees/${name}`),
  ).toBe(true);
});

it('never executes a late duplicate of a refused write', () => {
  const run = storyRun(
    sessionGuarantees,
    `# (ends 500 ms)
    with by-hand, whenBehind refuse
    20 ms c1 put x=1 to n1
    60 ms c1 put x=2 to n2
    65 ms duplicate c1>n2#1, delay c1>n2#1 by 200 ms
    150 ms fire exchangeDue of n2`,
  );
  expect(run.operations[1]?.outcome).toBe('fail');
  expect(describedIn(run, 'n2').value).toBe('x=1');
});

it('blames a violation on the client crash that ended the session', () => {
  const verdicts = judgeRun(libraryRun(sessionGuarantees, 'lost-token'), {
    properties: ['read-your-writes'],
  });
  expect(JSON.stringify(verdicts)).toContain('the guarantee covers a single session');
});

it('blames a violation on per-key tokens, whatever the keys are called', () => {
  const run = storyRun(
    sessionGuarantees,
    `# (ends 200 ms)
    with by-hand, tokens key
    20 ms c1 put constructor=1 to n1, c1 put y=2 to n2`,
  );
  expect(run.broken[0]?.violation.sentence).toContain('assumes “tokens session”');
});

it('reports a request that waits forever for a lost write', () => {
  const run = storyRun(
    sessionGuarantees,
    `# (ends 2 s)
    with by-hand, exchangeInterval 100 ms
    20 ms c1 put x=1 to n1
    60 ms crash n1, wipe n1, restart n1, c1 get x to n2`,
  );
  expect(verdictOf(run, 'session-guarantees/waits-end')).toBe(false);
});

it('serves a waiting read in time after a long partition', () => {
  const run = storyRun(
    sessionGuarantees,
    `# (ends 2.2 s)
    with nodes 2, latency 10 ms, disks 0 ms, exchangeInterval 25 ms
    with c1 prefers n1, c1 put on x every 1 ms to 1 ms until 1.5 s
    0 ms partition n1 | n2, distance c1 to n1 0.1 ms
    1.6 s c1 get x to n2
    1.7 s heal`,
  );
  expect(verdictOf(run, 'session-guarantees/waits-end')).toBe(true);
  expect(run.operations.at(-1)?.outcome).toBe('ok');
});
