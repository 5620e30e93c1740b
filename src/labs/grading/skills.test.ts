import { expect, it } from 'vitest';
import { lab as paxos } from '../ladder/paxos/index.ts';
import { gradeLab } from './grade.ts';
import { scoreOf } from './points.ts';
import { groupBySkill, withScheme } from './skills.ts';

const bySkill = withScheme(paxos, { credit: 'skills' });

/** Grades with a worker that fails the given checks, each for safety, for progress or for neither. */
const gradeWith = (lab, failures, selection = {}) => {
  const failureOf = ({ check }) =>
    check in failures ? { sentence: '', concerns: failures[check] } : null;
  const handlers = {
    prepareLab: () => ({ kind: 'ready', request: {}, runs: lab.search.runs }),
    checkLab: failureOf,
    probeLab: (task) => ({ failure: failureOf(task) }),
    searchLab: () => ({
      events: 1,
      finds: [],
      coverage: { checked: { agreement: 1 }, operations: { invoked: 1, succeeded: 1 } },
    }),
  };
  const workers = [{ call: async (name, task) => handlers[name](task), stop: () => {} }];
  return gradeLab({ lab, submission: { lab: 'paxos', source: '' }, selection, workers });
};

it.each([
  [{}, 49],
  [{ orders: 'safety' }, 41],
  [{ outages: 'progress' }, 41],
  [{ budget: undefined }, 40],
  [{ budget: undefined, orders: 'safety' }, 40],
  [{ competing: 'safety' }, 39],
  [{ 'even-split': 'progress' }, 40],
  [{ 'one-proposal': 'progress' }, 0],
])('failing %o earns %d points by check', async (failures, points) => {
  expect(scoreOf(paxos, await gradeWith(paxos, failures))).toMatchObject({ points, maxPoints: 49 });
});

it.each([
  [{}, 100],
  [{ budget: undefined }, 90],
  [{ outages: 'progress' }, 85],
  [{ orders: 'safety' }, 55],
  [{ duplicates: 'safety', 'even-split': 'safety', retries: 'progress' }, 50],
  [{ competing: 'safety', 'even-split': 'safety' }, 10],
  [{ 'one-proposal': 'progress' }, 0],
])('failing %o earns %d points by skill', async (failures, points) => {
  expect(scoreOf(bySkill, await gradeWith(bySkill, failures))).toMatchObject({
    points,
    maxPoints: 100,
  });
});

it('lists a failed skill first, starting with its failure', async () => {
  const [first] = groupBySkill((await gradeWith(paxos, { 'far-behind': 'progress' })).checks);
  expect([first.title, first.checks[0].id]).toEqual(['Progress', 'far-behind']);
});

it('gives no points for a selection of checks, even if one fails', async () => {
  expect(
    scoreOf(paxos, await gradeWith(paxos, { adopts: 'safety' }, { only: ['adopts'] })),
  ).toBeNull();
});
