// @vitest-environment happy-dom
import { afterEach, expect, it } from 'vitest';
import { createStore } from 'zustand';
import { labKey } from '../../course/work.ts';
import { startingGrade } from '../../labs/grading/grade.ts';
import { withScheme } from '../../labs/grading/skills.ts';
import { loadLab } from '../../labs/load.ts';
import { loadStoredResult, recordScore } from '../course/results.ts';
import { recordLabWork } from './course-work.ts';

afterEach(() => localStorage.clear());

it('corrects the saved score of code that is checked again, so that better code replaces it', async () => {
  const link = { lab: 'unique-ids', credit: 'skills' };
  const lab = withScheme(await loadLab(link.lab), link);
  const key = labKey(lab);
  recordScore(key, { code: 'unsafe', score: 1 });
  const store = createStore(() => ({ source: 'unsafe', language: 'typescript', graded: null }));
  const stop = recordLabWork({ lab, link, store });
  const check = (source, failedSkill, outcome = 'failed') => {
    const grade = startingGrade(lab);
    const failed = grade.checks.findLast(({ skill }) => skill === failedSkill);
    const checks = grade.checks.map((each) => ({
      ...each,
      status: each === failed ? 'failed' : 'passed',
    }));
    store.setState({ graded: { source, grade: { ...grade, checks, outcome } } });
    return loadStoredResult(key);
  };
  expect(check('unsafe', 'safety', 'not graded')).toMatchObject({ score: 1 });
  expect(check('unsafe', 'safety').score).toBeLessThan(0.6);
  expect(check('safe', 'efficiency')).toMatchObject({ code: 'safe' });
  expect(check('unsafe', 'safety')).toMatchObject({ code: 'safe' });
  stop();
});
