import { describe, expect, it } from 'vitest';
import { hashOf } from '../../sim/run/fingerprint.ts';
import { readCourseAddress } from '../address.ts';
import { COURSE_HOME } from '../built-in-address.ts';
import { builtInChallenges, CHANGE_TOPIC } from '../challenges/entries.ts';
import { loadBlocks, loadFigureRun } from '../chapters/embeds.ts';
import { textIdOf } from '../chapters/library.ts';
import { itemBlocksOf } from '../course.ts';
import { createRandom } from '../exercises/generator.ts';
import { exerciseKinds, generateExercise, taskKinds } from '../exercises/library.ts';
import { runProof, sentMessages } from '../exercises/proof.ts';
import { solve } from '../exercises/testing/solvers.ts';
import { ruleBasedKinds } from '../exercises/units/index.ts';
import { linkFromStart } from '../items/story.ts';
import { readChapter } from '../testing/chapters.ts';
import { advantageOf, guessingStrategies } from '../testing/guessing.ts';
import { VERSION_3 } from './blueprints.ts';
import { containsDifficulty, isAssessable, withoutFreeAnswers } from './difficulty.ts';
import { checkAt, checks } from './library.ts';
import { markPaper } from './marks.ts';
import { assessments } from './objectives.ts';
import { drawPaper } from './paper.ts';
import { isPass } from './pass-mark.ts';
import { findQuestion, standaloneQuestions } from './questions.ts';
import { drawReleasedPaper, readReleasedAddress } from './released-paper.ts';
import { ruleQuestions } from './rule-questions.ts';

const course = readCourseAddress(COURSE_HOME);
const linksOf = (unit) => itemBlocksOf({ ...course, units: [unit] }).map(({ link }) => link);

const rightAnswers = ({ exercise, options }) =>
  exercise?.fields.map(({ answer }) => answer) ?? [options.find(({ isCorrect }) => isCorrect).text];

it('has marked questions for every objective of every unit', () => {
  const units = course.units.filter(({ chapter }) => chapter !== undefined);
  expect(
    Object.fromEntries(
      Object.entries(assessments).map(([chapter, kinds]) => [chapter, Object.keys(kinds)]),
    ),
  ).toEqual(Object.fromEntries(units.map(({ chapter, objectives }) => [chapter, objectives])));
  for (const kinds of Object.values(assessments).flatMap(Object.values))
    expect(kinds).not.toEqual([]);
});

/** The kinds of question that need each of a unit's central rules. */
const CENTRAL_RULES = {
  'system-models': ['system-model silent-server', 'two-generals lone-general'],
  'failure-detection': ['heartbeat-timeouts', 'fencing-tokens expired-lease'],
  time: ['vector-clocks compare-timestamps'],
  broadcast: ['delivery-orders hold-back'],
  replication: ['lost-writes', 'chain-reads early-read'],
  consistency: ['linearizable possible-reads', 'cap-partition'],
  quorums: ['quorum-sizes', 'write-back missing-write-back'],
  'eventual-consistency': ['set-merge counter-merge', 'last-writer discarded-write'],
  transactions: ['serial-order'],
  'atomic-commit': ['commit-timeout commit-recovery'],
  paxos: ['paxos-value'],
  raft: ['count-votes', 'safe-to-apply commit-index'],
  reconfiguration: ['single-change joint-consensus', 'view-change zab-recovery'],
  'byzantine-faults': ['byzantine-quorums outvoted-general'],
  final: [],
};

it.each([1, 2, 3])(
  'fails a student who ignores which acceptors promised, on Paxos paper %i',
  async (seed) => {
    const { questions } = await drawPaper(checkAt('#/exercise/check/paxos'), seed, readChapter);
    const responses = questions.map((each) => {
      const answers = rightAnswers(each);
      return [each.id, each.source.id === 'paxos-value' ? answers.fill(answers[0]) : answers];
    });
    expect(isPass(markPaper(questions, Object.fromEntries(responses)).score)).toBe(false);
  },
);

/** Returns the values that the engine's proposer sends in the runs behind a question. */
const proposalsIn = ({ fields }) =>
  Promise.all(
    fields.map(async ({ proof }) => sentMessages(await runProof(proof), 'accept')[0].message.value),
  );

describe.each(checks)('the check $id', (check) => {
  it('asks only generated questions from its own chapters, and marks them', async () => {
    const { questions, objectives, explain } = await drawPaper(check, 1, readChapter);
    const ids = questions.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids).toHaveLength(
      check.id === 'final'
        ? check.chapters.length
        : Object.values(VERSION_3.assessments[check.id]).flat().length +
            taskKinds.filter(({ chapter }) => chapter === check.id).length,
    );
    for (const { source, exercise } of questions) {
      expect(check.chapters).toContain(source.chapter);
      expect(isAssessable(source.id, exercise)).toBe(true);
    }

    for (const { sections } of objectives) expect(sections).not.toEqual([]);
    expect(explain?.answer).not.toBe('');

    // This student works each answer out from the text of the question.
    // The tasks have many answers, and solvers of their own.
    const perfect = {};
    for (const { exercise, id, source } of questions) {
      const whole = await findQuestion(id);
      perfect[id] = taskKinds.includes(source)
        ? rightAnswers(whole)
        : withoutFreeAnswers(source.id, solve(source.id, whole.exercise));
      if (source.id === 'paxos-value') perfect[id] = await proposalsIn(exercise);
    }
    expect(markPaper(questions, perfect)).toEqual({ score: 1, mistakes: [] });
    expect(markPaper(questions, {})).toEqual({ score: 0, mistakes: ids });
    for (const kinds of CENTRAL_RULES[check.id]) {
      const others = questions.filter(({ source }) => !kinds.split(' ').includes(source.id));
      const responses = Object.fromEntries(others.map(({ id }) => [id, perfect[id]]));
      expect(isPass(markPaper(questions, responses).score), `Without ${kinds}`).toBe(false);
    }
  });
});

it('draws the same paper from one seed, and new exercises from another', async () => {
  const [first, again, second] = await Promise.all(
    [1, 1, 2].map((seed) => drawPaper(checks[0], seed, readChapter)),
  );
  expect(JSON.stringify(again)).toBe(JSON.stringify(first));
  expect(second.questions[0].id).not.toBe(first.questions[0].id);
});

it('finds a missed question again by its ID, unless it is gone', async () => {
  const find = (id) => findQuestion(id, readChapter, createRandom('review', 1));
  const papers = await Promise.all([
    drawPaper(checks[0], 1, readChapter),
    drawReleasedPaper('time', 1, readChapter),
  ]);
  for (const question of papers.flatMap(({ questions }) => questions))
    expect(rightAnswers(await find(question.id))).toEqual(rightAnswers(question));
  for (const id of ['time#zzzz', 'nothing?seed=1', '']) expect(await find(id)).toBeNull();
});

describe('a paper of version 1', () => {
  it.each(
    Object.entries({
      'system-models': 'f7958bcb7430b673',
      'failure-detection': '459dd8fc3e1226d2',
      time: '440d0b2101557a07',
      broadcast: 'e8f7b458de14761c',
      replication: '632dcdcde6072a0c',
      consistency: 'd5d0f3bf0670f225',
      quorums: 'b13b900a20acc824',
      'eventual-consistency': 'd11f08dd2f6ed0c4',
      'atomic-commit': '4e57ce15dc4078c6',
      paxos: '22a4af837f4ee0f6',
      raft: '08e51a56d01951d2',
      'byzantine-faults': '36cdb76f6dd00bac',
      final: '1ad741164f17975b',
    }),
  )('keeps the questions and marks of %s', async (id, hash) => {
    const { questions } = await drawReleasedPaper(id, 7, readChapter);
    const firstOptions = questions.map(({ exercise, id, options }) => [
      id,
      exercise?.fields.map((field) => field.options[0] ?? '1') ?? [options[0].text],
    ]);
    const result = markPaper(questions, Object.fromEntries(firstOptions));
    expect(hashOf([questions.map((each) => each.id), result])).toBe(hash);
  });

  it('opens only if the address asks for it', () => {
    const read = (query) => readReleasedAddress('raft', `#/exercise/check/raft${query}`);
    expect(['', '?seed=7', '?version=2', '?version=3'].map(read)).toEqual([null, null, null, null]);
    expect(read('?version=1&seed=7').seed).toBe(7);
    expect(() => read('?version=4')).toThrow('no version "4"');
    expect(() => read('?version=1&seed=x')).toThrow('whole number');
  });

  it('shows the listing of a question that quotes a line', async () => {
    const { listing } = standaloneQuestions(await readChapter('eventual-consistency')).find(
      ({ question }) => question.includes('g := self'),
    );
    expect(JSON.stringify(await loadBlocks(listing))).toContain('self');
  });
});

it.each(
  Object.entries({ retries: 4, 'bully-election': 15, 'commit-timeout': 28, 'oral-messages': 770 }),
)('never marks the worked example of %s', async (kind, seed) => {
  const exercise = await generateExercise(kind, seed);
  expect([containsDifficulty(kind, exercise), isAssessable(kind, exercise)]).toEqual([true, false]);
});

it('suggests the right name for an unknown check', () => {
  expect(() => checkAt('#/exercise/check/rafft')).toThrow('Did you mean "raft"?');
});

describe('the questions on rules', () => {
  const questions = Object.values(ruleQuestions).flat();

  it.each(questions)('link to a counterexample for $rule', async ({ rule }) => {
    const { protocol, scenario } = await loadFigureRun({ source: { kind: 'rule', rule } });
    expect(scenario.rulesOff).toEqual([rule]);
    expect(linkFromStart(protocol, scenario)).toMatch(/^#\//);
  });

  it.each(['longest', 'shortest'])('do not reward choosing the %s option', (name) => {
    const shown = questions.map(({ right, wrong }) => ({
      answer: right[0],
      options: [right, ...wrong].map(([text]) => text),
    }));
    expect(Math.abs(advantageOf(guessingStrategies[name], shown))).toBeLessThan(0.1);
  });
});

it.each(exerciseKinds)('teaches $id in a section of its chapter', async (kind) => {
  expect(
    (await readChapter(textIdOf(kind.chapter, kind.section))).parts.map(({ anchor }) => anchor),
  ).toContain(kind.section);
});

// The other kinds are practised from the result of a check and from the list of exercises.
const pathKinds = exerciseKinds.filter((kind) => !ruleBasedKinds.some(({ id }) => id === kind.id));

it.each(pathKinds)('practises the difficulty of $id in its unit', async (kind) => {
  const seeds = linksOf(course.units.find(({ chapter }) => chapter === kind.chapter))
    .filter((link) => link.startsWith(`#/exercise/${kind.id}?`))
    .map((link) => Number(link.split('=')[1]));
  const exercises = await Promise.all(seeds.map((seed) => generateExercise(kind.id, seed)));
  expect(exercises.some((each) => containsDifficulty(kind.id, each))).toBe(true);
  if (kind.id === 'linearizable')
    expect(exercises.map((exercise) => rightAnswers({ exercise }).join()).sort()).toEqual([
      'No,No',
      'No,Yes',
      'Yes,Yes',
    ]);
});

it('puts every challenge with the original algorithm in a unit, in order of par', () => {
  const parOf = new Map(builtInChallenges.map(({ id, par }) => [`#/challenge/${id}`, par]));
  const units = course.units.map((unit) => linksOf(unit).flatMap((link) => parOf.get(link) ?? []));
  expect(units.flat()).toHaveLength(
    builtInChallenges.filter(({ topic }) => topic !== CHANGE_TOPIC).length,
  );
  expect(units).toEqual(units.map((pars) => pars.toSorted((a, b) => a - b)));
});
