import { expect, it } from 'vitest';
import { lab as abd } from '../../labs/ladder/abd/index.ts';
import { answers } from '../../labs/ladder/two-phase-commit/answers.testing.ts';
import { loadSubmission } from '../../labs/submission.ts';
import { gradeHere } from '../../labs/testing/grade-here.ts';
import { Run } from '../../sim/run/run.ts';
import { stepDetails } from '../history/step-details.ts';
import { stepThatCausedViolation } from './cause.ts';

const causeIn = async (lab, source, check) => {
  const [{ failure }] = (await gradeHere(lab, source, 0, check)).checks;
  const { protocol } = await loadSubmission({ lab, source }, { traces: true });
  const run = Run.start(protocol, failure.scenario);
  run.advanceTo(failure.atMicros);
  return stepThatCausedViolation(run, { ...failure, sentence: '' });
};

it('blames the participant’s abort when the coordinator commits later', async () => {
  const [source, check] = answers.mistakes['reports an abort and then votes Yes'];
  const { changes } = stepDetails(await causeIn('two-phase-commit', source, check));
  expect(JSON.stringify(changes)).toMatch(/outcomes.*abort/);
});

it('blames the step that sent a stale read', async () => {
  const { message } = await causeIn('abd', abd.starter, 'minority-read');
  expect(message.message).toMatchObject({ type: 'request', operation: { kind: 'get' } });
});
