import { describe, expect, it } from 'vitest';
import { Run } from '../../sim/run/run.ts';
import { blankLab } from '../blank.ts';
import { loadSubmission } from '../submission.ts';
import { gradeHere, localWorker } from '../testing/grade-here.ts';
import { gradeLab } from './grade.ts';

const { starter } = blankLab;
const MERGE = 'node.state.max = Math.max(node.state.max, message.max);';
const withMerge = (code) => starter.replace(MERGE, code);
const grade = (source) => gradeHere('blank', source, 20);
const sentenceOf = ({ checks, problem }) => problem?.sentence ?? checks.at(-1).failure.sentence;

describe('grading', () => {
  it('passes correct code after all the searched runs', async () => {
    expect(await grade(starter)).toMatchObject({ outcome: 'passed', search: { runs: 20 } });
  });

  it('runs a start that changes the state, once it is written as the error advises', async () => {
    const startingWith = (
      start,
      enter = '{}',
    ) => `import { defineProtocol, invariant } from 'quorate';
      const lead = (node) => { if (node.id === 'n1') node.become('leader'); };
      export default defineProtocol({
        initialState: () => ({}), start: ${start}, enter: ${enter}, states: { idle: {}, leader: {} },
        invariants: [invariant('n1-leads', ([n1]) => n1.state.role === 'leader')],
      });`;
    const listed = "[lead, { leader: '' }]";
    expect(sentenceOf(await grade(startingWith('lead')))).toContain("[handler, { leader: '' }]");
    expect((await grade(startingWith(listed))).outcome).toBe('passed');
    expect(
      sentenceOf(await grade(startingWith(listed, "{ leader: (node) => node.become('idle') }"))),
    ).toContain('enter cannot call become');
  });

  it('shrinks a violation, and gives the same code the same grade', async () => {
    const source = withMerge('node.state.max += node.incarnation;');
    const result = await grade(source);
    expect(result.outcome).toBe('failed');
    const { failure } = result.checks.at(-1);
    expect(failure.property).toBe('lab-blank/validity');
    expect(failure.scenario.script.length).toBeLessThanOrEqual(2);
    expect(await grade(source)).toEqual(result);
  });

  it('reports a failure before it shrinks it, and ends the same with any number of workers', async () => {
    const source = withMerge('node.state.max += node.incarnation;');
    const reports = [];
    const result = await gradeLab({
      lab: blankLab,
      submission: { lab: 'blank', source },
      selection: { runs: 100 },
      workers: [localWorker, localWorker, localWorker],
      onProgress: (sofar) => reports.push(sofar),
    });
    const early = reports.filter(({ search }) => search.isShrinking);
    expect(early).toMatchObject([{ outcome: 'running', checks: [{ status: 'failed' }] }]);
    const sizeOf = ({ checks }) => checks[0].failure.scenario.script.length;
    expect(sizeOf(result)).toBeLessThan(sizeOf(early[0]));
    expect(result).toEqual(await gradeHere('blank', source, 100));
  });

  it('gives the line of an exception that only a fault causes', async () => {
    const { checks } = await grade(withMerge('if (node.incarnation > 0) node.state.log.push(1);'));
    expect(checks.at(-1).failure).toMatchObject({ line: 18, sentence: /TypeError/ });
  });

  it.each([
    ['node.broadcast(message);', /flooded/],
    ['node.setTimer("tick", 0); for (let i = 0; i < 999; i++) node.broadcast(message);', /floods/],
    ['node.state.big = "x".repeat(2e5);', /state is too large/],
    ['node.send("c1", message);', /c1 is not a server/],
    ['node.broadcast({ type: "reply" });', /"reply" is reserved/],
    ['node.become("done");', /code:18.*\[handler, \{ done: '' \}\]/],
    ['node.state.self = 1;', /"self" is reserved/],
  ])('stops %s', async (code, message) => {
    const result = await gradeHere('blank', withMerge(code), 1);
    expect([result.outcome, sentenceOf(result)]).toEqual([
      'failed',
      expect.stringMatching(message),
    ]);
  });

  it.each([
    ['export default {', 'invalid', /Syntax error/],
    ['', 'failed', /export default defineProtocol/],
    ['for (;;);', 'failed', /does not end/],
    [starter.replace('durable:', 'durabel:'), 'failed', /durabel is not available.*durable/],
    [starter.replace("['max']", "['mx']"), 'failed', /durable lists "mx"/],
    [starter.replace(/invariants: \[.*\],/s, ''), 'failed', /no property to check/],
  ])('explains code that cannot be checked (%#)', async (source, outcome, message) => {
    const result = await grade(source);
    expect([result.outcome, sentenceOf(result)]).toEqual([outcome, expect.stringMatching(message)]);
  });

  const options = { lab: blankLab, submission: { lab: 'blank', source: starter } };
  const stuck = { call: () => new Promise(() => {}), stop: () => {} };

  it('can be cancelled during the search', async () => {
    const controller = new AbortController();
    const onProgress = () => controller.abort();
    const { signal } = controller;
    const result = await gradeLab({ ...options, workers: [localWorker], signal, onProgress });
    expect(result).toMatchObject({ outcome: 'cancelled', checks: [{ status: 'skipped' }] });
  });

  it('does not grade if a worker fails or takes too long', async () => {
    const broken = { ...stuck, call: () => Promise.reject(new Error('The worker failed.')) };
    for (const worker of [broken, stuck]) {
      const { outcome } = await gradeLab({ ...options, workers: [worker], limitMillis: 10 });
      expect(outcome).toBe('not graded');
    }
  });
});

it('a run is the same after rewinding, and whether or not it traces lines', async () => {
  const source = withMerge('node.state.max = node.pick([node.state.max, message.max]);');
  const fingerprints = [];
  for (const traces of [false, true]) {
    const { protocol } = await loadSubmission({ lab: 'blank', source }, { traces });
    const run = Run.start(protocol, protocol.scenarios[0].scenario, { mostRecords: 0 });
    for (const micros of [2_000_000, 500_000, 2_000_000]) run.seekTo(micros);
    fingerprints.push(run.fingerprint());
  }
  expect(fingerprints[0]).toBe(fingerprints[1]);
});
