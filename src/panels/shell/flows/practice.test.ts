// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { builtInChallenges } from '../../../course/challenges/entries.ts';
import { Game } from '../../../course/challenges/game.ts';
import { replay, storedSolution } from '../../../course/challenges/judge.ts';
import {
  isIntervention,
  parseMove,
  permits,
  resolveMessage,
} from '../../../course/challenges/moves.ts';
import { readChallenge } from '../../../course/challenges/testing/read-challenge.ts';
import { drawReleasedPaper } from '../../../course/checks/released-paper.ts';
import { readChapter } from '../../../course/testing/chapters.ts';
import { sameData } from '../../../scenario/schema/same-data.ts';
import { capitalised } from '../../../scenario/wording.ts';
import {
  allowsOnlyOneRequest,
  listPossibleMoves,
  moveLabelOf,
} from '../../../session/challenge/move-menu.ts';
import {
  expectEventually,
  expectText,
  findEnabledByRole,
  openPage,
  queryAllByRole,
} from '../../testing/open-page.tsx';

const TIME_BUTTONS = { step: 'Next', finish: 'Run to end' };

/** Makes a move with the button for time, or in the menu of its allowance. */
const play = async (page, { challenge, run }, text) => {
  const move = parseMove(run.protocol, text);
  if (!isIntervention(move)) return page.press(TIME_BUTTONS[text] ?? capitalised(text));
  const action = resolveMessage(run.world, move);
  const index = challenge.allowances.findIndex((each) => permits(run.world, each, action));
  const toolbar = await findEnabledByRole('toolbar', 'Allowed moves');
  await page.user.click(queryAllByRole('button', undefined, toolbar)[index]);
  if (allowsOnlyOneRequest(challenge.allowances[index])) return;
  const twins = listPossibleMoves(run, challenge.allowances[index]).filter(
    (each) => moveLabelOf(run, each) === moveLabelOf(run, action),
  );
  await findEnabledByRole('menuitem', moveLabelOf(run, action));
  await page.user.click(
    queryAllByRole('menuitem', moveLabelOf(run, action))[
      twins.findIndex((each) => sameData(each, action))
    ],
  );
};

it.each(builtInChallenges)('wins $id through the controls', async ({ id, par, text }) => {
  const { protocol, scenario } = await readChallenge(text);
  const page = await openPage(`#/challenge/${id}`);
  const game = new Game(protocol, scenario);
  for (const move of replay(protocol, scenario, storedSolution(scenario)).game.moves) {
    await play(page, game, move);
    game.play(move);
  }
  await expectText('heading', /^Solved/).toContain(`Solved in ${par} move`);
});

const answerRightly = (page, question, { label, answer, options, quantities }) => {
  const [group] = queryAllByRole('group', label, question);
  if (options.length > 0) return page.click('radio', answer, group);
  for (const [index, text] of (quantities ? answer.split(', ') : [answer]).entries())
    page.fill(queryAllByRole('textbox', undefined, group)[index], text);
};

it('marks a paper of version 1 without recording its score', async () => {
  const page = await openPage('#/exercise/check/system-models?version=1&seed=7');
  const { questions } = await drawReleasedPaper('system-models', 7, readChapter);
  for (const [index, { exercise, options }] of questions.entries()) {
    const question = await findEnabledByRole('region', `Question ${index + 1}`);
    if (exercise) for (const field of exercise.fields) await answerRightly(page, question, field);
    else
      await page.user.click(
        queryAllByRole('radio', undefined, question)[
          options.findIndex(({ isCorrect }) => isCorrect)
        ],
      );
  }
  await page.press('Check answers');
  await expectText('main').toContain('You scored 100%.');
  await page.go('#/course');
  await expectText('main').toContain('Your score appears after your first quiz.');
});

it('names only the first blank field of a paper', async () => {
  const page = await openPage('#/exercise/check/system-models');
  await page.press('Check answers', 'Keep answering');
  const description = () =>
    document.activeElement
      .getAttribute('aria-describedby')
      ?.split(' ')
      .map((id) => document.getElementById(id)?.textContent)
      .join(' ');
  await expectEventually(description).toMatch(/^(Enter|Choose) a/);
  expect(queryAllByRole('alert')).toEqual([]);
});
