import { assert, describe, expect, it } from 'vitest';
import { challengeAddress } from '../../../course/challenges/address.ts';
import { builtInChallenges } from '../../../course/challenges/entries.ts';
import { findChallengeFlaw, storedSolution } from '../../../course/challenges/judge.ts';
import { readChallenge } from '../../../course/challenges/testing/read-challenge.ts';
import { loadChallengeItem } from '../../../course/items/challenge.ts';
import { solutionOf } from '../../../scenario/stories/run-question.ts';
import { Run } from '../../../sim/run/run.ts';
import { challengeBriefingOf } from '../../learn/challenge/attempt-text.ts';
import { applyCaption, captionFormValues, removeQuestionOrCaption } from './caption-form.ts';
import { completionsAfter } from './completions.ts';
import { storyTextExamples } from './examples.ts';
import { goalConditionChoices } from './goal-choices.ts';
import { goalFormValues, scenarioWithChallengeGoal } from './goal-form.ts';

const text = storyTextExamples['Story with a question'] ?? '';
const { protocol, scenario } = await readChallenge(text);
const [caption] = scenario.captions ?? [];
assert(caption?.ask);
const { ask } = caption;

describe('the question form', () => {
  const values = {
    time: '0.5',
    question: 'Who?',
    option0: 'A',
    option1: '',
    option2: 'B',
    correct: '2',
  };

  it('omits blank options and supplies feedback', () => {
    const added = applyCaption(scenario, -1, values, true);
    expect(added.captions?.[0]?.ask).toEqual({
      question: 'Who?',
      options: [
        { text: 'A', reply: 'Not quite.' },
        { text: 'B', reply: 'Correct.' },
      ],
      answer: { kind: 'option', option: 2 },
    });
    expect(removeQuestionOrCaption(added, 0)).toEqual(scenario);
  });

  it.each([
    [{ correct: '1' }, 'Mark one option'],
    [{ option0: ' ' }, 'at least two'],
    [{ option0: 'B' }, 'the same'],
    [{ time: '9' }, 'The run ends'],
  ])('refuses %j', (change, message) => {
    expect(() => applyCaption(scenario, -1, { ...values, ...change }, true)).toThrow(message);
  });

  it('adds a stop of its own at the time of another', () => {
    const { captions } = applyCaption(scenario, -1, { ...values, time: '1' }, true);
    expect(captions?.slice(0, 2)).toMatchObject([caption, { atMicros: 1_000_001, text: 'Who?' }]);
  });

  it('extends the run for a question at its very end', () => {
    expect(applyCaption(scenario, -1, { ...values, time: '5' }, true).untilMicros).toBe(6_000_000);
  });

  it('does not turn a question into the briefing of a challenge', () => {
    expect(challengeBriefingOf(applyCaption(scenario, -1, { ...values, time: '0' }, true))).toBe(
      '',
    );
  });

  it('keeps a computed answer', () => {
    expect(applyCaption(scenario, 0, captionFormValues(caption), true)).toEqual(scenario);
    expect(solutionOf(protocol, scenario, ask).answer).toBe('No');
  });
});

it.each(builtInChallenges)('the goal form preserves $id', async (entry) => {
  const loaded = await readChallenge(entry.text);
  const run = Run.start(loaded.protocol, loaded.scenario);
  expect(scenarioWithChallengeGoal(run, goalFormValues(run))).toEqual({
    ...loaded.scenario,
    challenge: { fromMicros: 0, ...loaded.scenario.challenge },
  });
});

it.each(Object.entries(storyTextExamples))(
  'the example "%s" runs without skipping a step',
  async (_, example) => {
    const loaded = await readChallenge(example);
    const run = Run.start(loaded.protocol, loaded.scenario);
    run.advanceTo(loaded.scenario.untilMicros);
    expect(run.interventions.filter(({ skipped }) => skipped)).toEqual([]);
    expect(findChallengeFlaw(loaded.protocol, loaded.scenario)).toBeNull();
  },
);

it.each([
  ['', 'goal'],
  ['on ', 'paxos'],
  ['with ', 'preVote'],
  ['with reads ', 'lease'],
  ['without ', 'raft/majority'],
  ['1 s ', 'campaign'],
  ['1 s crash ', 'n3'],
  ['win not ', 'linearizable'],
  ['question "Who?" ', 'leader'],
])('completes %j with %s', async (before, word) => {
  expect(await completionsAfter(text, before)).toContain(word);
});

it('suggests nothing inside a caption', async () => {
  expect(await completionsAfter(text, '1 s "The ')).toEqual([]);
});

it('keeps the author’s later questions when a goal is set', () => {
  const run = Run.start(protocol, scenario);
  const goal = {
    goal: 'Commit the write.',
    condition0: 'node c1 result',
    value0: 'ok',
    'allow restart': 'on',
  };
  expect(scenarioWithChallengeGoal(run, { ...goalFormValues(run), ...goal })).toMatchObject({
    captions: scenario.captions,
    script: scenario.script,
  });
});

it('names winning conditions in words', () => {
  expect(
    goalConditionChoices(Run.start(protocol, scenario)).get('false read-your-writes')?.label,
  ).toBe('Violate “Read your writes”');
});

it('sets a changed algorithm as homework, with only the goals that are judged', async () => {
  const { protocol, scenario } = await readChallenge(
    builtInChallenges.find(({ id }) => id === 'forgetful-voter').text,
  );
  const run = Run.start(protocol, scenario);
  expect(goalConditionChoices(run).has('false raft/state-machine-safety')).toBe(true);
  expect(goalConditionChoices(run).has('false raft/leader-completeness')).toBe(false);
  const item = await loadChallengeItem(
    challengeAddress(scenarioWithChallengeGoal(run, goalFormValues(run)), [], protocol.revision),
    'Week 3',
  );
  expect(await item.mark({ moves: storedSolution(scenario) })).toMatchObject([{ score: 1 }]);
  expect(await item.mark({ moves: ['campaign n1', 'campaign n3'] })).toMatchObject([{ score: 0 }]);
});
