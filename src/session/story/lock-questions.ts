import { type StoryStop, stopsOf } from '../../scenario/stories/story-stops.ts';
import type { Run } from '../../sim/run/run.ts';
import { returnToSkippedQuestion } from '../course/open-question.ts';
import { shouldRecordAnswers } from '../lecture/slides.ts';
import { pageSession } from '../store.ts';
import { loadAnswers, NO_PREDICTION, saveAnswers } from './answers.ts';
import { storyPositionOf } from './story-state.ts';

type Story = Pick<Run, 'protocol' | 'scenario'>;

/** Lists the questions at these stops whose outcome has not been shown yet. */
export const listUnrevealedQuestions = (
  { protocol, scenario }: Story,
  stops: readonly StoryStop[] = stopsOf(scenario.captions),
): readonly string[] => {
  const locked = loadAnswers(protocol.scenarios, scenario, 'predictions');
  return stops.flatMap(({ ask }) =>
    ask === null || Object.hasOwn(locked, ask.question) ? [] : ask.question,
  );
};

/** Makes the answers at these stops, by default all, final. Later answers are only practice. */
export const lockQuestions = (story: Story, stops?: readonly StoryStop[]): void => {
  const questions = listUnrevealedQuestions(story, stops);
  if (questions.length === 0) return;
  const { protocol, scenario } = story;
  const locked = loadAnswers(protocol.scenarios, scenario, 'predictions');
  const answers = loadAnswers(protocol.scenarios, scenario);
  const added = questions.map((question) => [question, answers[question] ?? NO_PREDICTION]);
  saveAnswers(
    protocol.scenarios,
    scenario,
    { ...locked, ...Object.fromEntries(added) },
    'predictions',
  );
};

/** Makes the answer to every question that the open story has passed final. */
export const lockPassedQuestions = (): void => {
  returnToSkippedQuestion();
  const { run } = pageSession.store.getState();
  const position = run && storyPositionOf(run);
  if (run !== null && position !== null && shouldRecordAnswers())
    lockQuestions(run, position.stops.slice(0, position.index + (position.isAtStop ? 0 : 1)));
};
