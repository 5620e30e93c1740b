import { expect, it } from 'vitest';
import { runCheck } from '../../cli/testing/run-check.ts';

/** Checks a sequential history given as `function value outcome` steps. */
const check = (steps: string) => {
  const lines = steps.split(', ').map((step, process) => {
    const [f, value, outcome = 'ok'] = step.split(' ');
    return `${process} :invoke :${f} ${f === 'read' ? 'nil' : value}\n${process} :${outcome} :${f} ${value}`;
  });
  return runCheck(['history', '--criterion', 'no-lost-writes', '--model', 'counter'], () =>
    lines.join('\n'),
  );
};

it.each([
  ['add 3, read 0, add 5, read 8', 0],
  ['add 3, add 5, read 5', 1],
  ['add 3, read 3, read 0', 1],
  ['add 3, add -1, read 3', 1],
  ['add 3, add 5 fail, read 3', 0],
  ['add 3, add 10 info, read 3', 0],
  ['add 3, add 10 info, read 13', 0],
  ['add 3, add 10 info, read 10', 1],
  ['add 3, read 3, add 1', 0],
])('a counter history "%s" exits with %i', (steps, status) => {
  expect(check(steps).exitStatus).toBe(status);
});

it('leaves a history without a successful operation unjudged', () => {
  expect(check('add 1 fail, add 2 info').out).toMatch(
    /unjudged: no read or write succeeded\n +operations: 0 ok, 1 failed, 1 unknown/,
  );
  expect(check('add 1, read 1').out).toContain('holds');
});
