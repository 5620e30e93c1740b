import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createAssignment } from '../../course/course.ts';
import { formatCourse } from '../../course/format-course.ts';
import { loadCourse } from '../../course/load-course.ts';
import { measureProgress } from '../../course/progress.ts';
import { submissionText } from '../../course/testing/homework.ts';
import { answers } from '../../labs/ladder/unique-ids/answers.testing.ts';
import { labAddress } from '../../labs/link.ts';
import { courseCommand } from '../course/command.ts';
import { temporaryFolder } from '../testing/temporary-folder.ts';
import { labCommand } from './command.ts';

const server = (durable) => `import { done, found } from 'quorate';
export default { initialState: () => ({ value: null }), durable: [${durable}], states: { running: {
  request(node, { message: { request, operation } }) {
    if (operation.kind === 'put') node.state.value = operation.value;
    node.reply(request, operation.kind === 'put' ? done : found(node.state.value));
  } } } };`;

const check = (options, title, faults) =>
  `~~~check ${options}\n# ${title} (ends 1 s)\nwith nodes 1\n10 ms c1 put x=7\n${faults}\n200 ms c1 get x\nexpect outcome c1 2 is 7\n~~~\n`;
const RESTART = '100 ms crash n1\n150 ms restart n1';
const labWith = (...checks) => `# Lab: Value
~~~starter
export default { initialState: () => ({ value: null }), states: { running: {} } };
~~~
~~~judge
export default { clients: { operations: ['put', 'get'] }, invariants: [{ name: 'any', holds: () => true }] };
~~~
~~~search
runs 4
~~~
${checks.join('')}`;

const FILES = {
  'lab.md': labWith(check('', 'Reads', '')),
  'weak.md': labWith().replace("'put', 'get'", '').replace('runs 4', 'runs 12'),
  'private.md': `# Private checks: Value\n${check('points 2', 'Restarts', RESTART)}`,
  'wrong.md': check('', 'Secret title', '100 ms crush n1'),
  'volatile.ts': server(''),
  'durable.ts': server("'value'"),
  'broken.ts': '\nexport default {',
};

const run = async (command, line, files = {}) => {
  const folder = temporaryFolder({ ...FILES, ...files });
  const args = line.split(' ').map((word) => (word.includes('.') ? join(folder, word) : word));
  const printed = { out: '', error: '' };
  const status = await command(args, {
    write: (text) => (printed.out += text),
    writeError: (text) => (printed.error += text),
  });
  const path = join(folder, 'out/results.json');
  const results = existsSync(path) ? checkFormat(JSON.parse(readFileSync(path, 'utf8'))) : null;
  return { status, results, ...printed };
};
const lab = (line, files) => run(labCommand, `check ${line} --workers 1`, files);

/** Requires only members that Gradescope documents for results.json, with documented values. */
const checkFormat = (results) => {
  const { tests = [], ...summary } = results;
  expect(summary).toEqual({
    // Results without tests have no score if the student is not at fault.
    ...(('score' in summary || tests.length > 0) && { score: expect.any(Number) }),
    output: expect.any(String),
    output_format: 'text',
    test_output_format: 'text',
    test_name_format: 'text',
  });
  for (const test of tests)
    expect(test).toEqual({
      name: expect.any(String),
      score: expect.any(Number),
      max_score: expect.any(Number),
      status: expect.stringMatching(/^(passed|failed)$/),
      output: expect.any(String),
      visibility: expect.stringMatching(/^(hidden|after_due_date|after_published|visible)$/),
    });
  return results;
};

describe('lab check --gradescope', () => {
  it('gives partial credit, and tells students nothing about private checks', async () => {
    const { out, results, status } = await lab(
      'lab.md volatile.ts --private private.md --seed 9 --credit partial --gradescope out/results.json',
    );
    expect([status, results.score, results.output]).toEqual([
      1,
      2,
      'Public checks: 2 of 2 points.',
    ]);
    expect(
      results.tests.map(({ max_score, score, visibility }) => [score, max_score, visibility]),
    ).toEqual([
      [1, 1, 'visible'],
      [1, 1, 'visible'],
      [0, 2, 'after_published'],
      [0, 1, 'after_published'],
    ]);
    expect(out).toMatch(/failed +Restarts \(private\)\n.*\n2 of 5 points\.\nFailed\.\n$/s);
  });

  it('gives 0 points and the line to code that does not compile', async () => {
    const { results, status } = await lab(
      'lab.md broken.ts --credit partial --gradescope out/results.json',
    );
    expect([status, results.score, results.tests.length]).toEqual([2, 0, 2]);
    expect(results.output).toMatch(/does not compile.\nLine 2: Syntax error/);
  });

  it.each([
    ['lab.md missing.ts', 0, /not graded. There is no file/],
    ['lab.md durable.ts --runs 0', 0, /needs a whole grade/],
    [
      'lab.md durable.ts --private wrong.md',
      undefined,
      /^The code was not graded. The private checks have a mistake. Tell your lecturer.$/,
    ],
  ])('says why nothing was graded: %s', async (line, score, output) => {
    const { results, status } = await lab(`${line} --gradescope out/results.json`);
    expect([status, results.score, results.output]).toEqual([
      2,
      score,
      expect.stringMatching(output),
    ]);
  });
});

it.each([
  ['lab.md durable.ts --gradescope durable.ts', /needs a name such as results.json/],
  ['lab.md durable.ts --private wrong.md', /wrong.md: .*Line 5: Unknown action "crush"/],
  ['lab.md durable.ts --private lab.md', /only check and search blocks/],
  ['lab.md durable.ts --private durable.ts', /has no ```check/],
  ['unique-ids durable.ts --private private.md', /where LAB is unique-ids/],
  ['lab.md durable.ts --seed x', /--seed/],
])('refuses lab check %s', async (line, error) => {
  expect(await lab(line)).toMatchObject({
    status: 2,
    out: '',
    error: expect.stringMatching(error),
  });
});

it('adds the manual’s private checks to a built-in lab', async () => {
  const manual = readFileSync(new URL('../../docs/writing-labs.md', import.meta.url), 'utf8');
  const files = {
    'p.md': /## Private checks.*?````markdown\n(.*?)````/s.exec(manual)[1],
    'a.ts': Object.values(answers.solutions)[0],
  };
  const json = JSON.parse((await lab('unique-ids a.ts --private p.md --runs 8 --json', files)).out);
  expect(json).toMatchObject({ outcome: 'partial', points: null });
  expect(json.checks.slice(-2)).toMatchObject([
    { id: 'private-1', status: 'passed', private: true },
    { id: 'private-search', status: 'passed' },
  ]);
});

it('warns about a lab that a silent server passes', async () => {
  const { error, out } = await lab('weak.md durable.ts --credit partial --json');
  expect(error).toMatch(/Warning: The starter code passes.*\nWarning: A silent server/);
  expect(JSON.parse(out)).toMatchObject({ passed: true, points: 1, maxPoints: 1 });
});

it.each(['lab.md', 'stated.md'])('gives %s the same points in check and export', async (name) => {
  const files = { 'stated.md': labWith(check('points 7', 'Reads', '')) };
  const { maxPoints } = JSON.parse((await lab(`${name} durable.ts --json`, files)).out);
  const { out } = await run(labCommand, `export ${name} --gradescope a.zip`, files);
  expect(out).toContain(`autograder ${maxPoints} points`);
});

it('prints the lab file of a built-in lab that has one', async () => {
  expect((await run(labCommand, 'file paxos')).out).toMatch(
    /^# Lab: Single-decree Paxos.*~~~judge/s,
  );
  expect((await run(labCommand, 'file abd')).error).toMatch(/Use paxos or raft-snapshots/);
});

describe('an assignment', () => {
  const markdown = labWith(
    check('', 'Reads', ''),
    check('', 'Restarts', RESTART),
    check('', 'Reads again', ''),
  );
  const assign = (link) => loadCourse(createAssignment('Week', [labAddress(link)]));
  const mark = async (link, score, options = '') => {
    const course = await assign(link);
    const work = { [course.items[0].key]: { code: FILES['volatile.ts'], score } };
    const files = { 'week.txt': formatCourse(course), 'a.json': submissionText(course, 'A', work) };
    const { out } = await run(courseCommand, `mark week.txt a.json --csv -${options}`, files);
    const [, , points] = out.split('\n')[1].split(',');
    const shown = (await measureProgress(course.items, work)).points;
    return { points, shown, isFlagged: out.includes('Check it yourself') };
  };

  it('marks a lab as passed or failed unless it asks for partial credit', async () => {
    expect(await mark({ lab: { markdown } }, 0.4)).toEqual({
      points: '0',
      shown: 0,
      isFlagged: false,
    });
    expect(await mark({ lab: { markdown }, credit: 'partial' }, 0.4)).toEqual({
      points: '0.4',
      shown: 0.4,
      isFlagged: false,
    });
    const stated = markdown.replace('~~~check', '~~~check points 2');
    expect(await mark({ lab: { markdown: stated } }, 0.9)).toEqual({
      points: '0.5',
      shown: 0.9,
      isFlagged: true,
    });
  });

  it('is marked with private checks, without doubting the score that the student saw', async () => {
    const link = { lab: { markdown: FILES['lab.md'] }, credit: 'partial' };
    expect(await mark(link, 1, ' --private private.md')).toEqual({
      points: '0.5',
      shown: 1,
      isFlagged: false,
    });
  });
});
