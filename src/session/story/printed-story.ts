import { runOptions } from '../../scenario/run-options.ts';
import { optionOrder } from '../../scenario/stories/option-order.ts';
import { withAwaitedActionsUntil } from '../../scenario/stories/pending-stops.ts';
import { solutionOf } from '../../scenario/stories/run-question.ts';
import type { StoryStop } from '../../scenario/stories/story-stops.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Prediction, Scenario } from '../../sim/scenario/scenario.ts';
import { questionContextOf, shownStopsOf } from './question-context.ts';

/** A question with its options in the order in which the page shows them. */
export interface PrintedStoryQuestion {
  readonly number: number;
  readonly question: string;
  readonly options: readonly string[];
  /** The correct option with its letter, or the run's own answer if no option matches. */
  readonly answer: string;
  /** The feedback on the correct option; may be empty. */
  readonly explanation: string;
}

/** The contents of one page. */
export interface PrintedStop {
  readonly stop: StoryStop;
  /** The story, with the actions that it asks of the reader before this stop. */
  readonly scenario: Scenario;
  readonly question: PrintedStoryQuestion | null;
}

/** Returns the letter of the option at a position. */
export const optionLetter = (position: number): string => String.fromCharCode(65 + position);

/** Returns one question of a run for printing, with its options and its answer. */
export const printedQuestion = (
  protocol: Protocol,
  scenario: Scenario,
  ask: Prediction,
  number: number,
): PrintedStoryQuestion => {
  const order = optionOrder(protocol.scenarios, scenario, ask);
  const { qualify, scenario: asked } = questionContextOf({ protocol, scenario }, ask);
  const { option, answer } = solutionOf(protocol, asked, ask, runOptions);
  return {
    number,
    question: qualify(ask.question),
    options: order.map((index) => ask.options[index]?.text ?? ''),
    answer: option === null ? answer : `${optionLetter(order.indexOf(option))}. ${answer}`,
    explanation: ask.options[option ?? -1]?.reply.replace(/^Correct[.:!] */, '') ?? '',
  };
};

/** Lists a story's stops with their questions and answers. */
export const printedStops = (protocol: Protocol, story: Scenario): readonly PrintedStop[] => {
  const stops = shownStopsOf(protocol, story);
  const asking = stops.filter(({ ask }) => ask !== null);
  return stops.map((stop) => ({
    stop,
    scenario: withAwaitedActionsUntil(protocol, story, stop.atMicros, runOptions),
    question: stop.ask && printedQuestion(protocol, story, stop.ask, asking.indexOf(stop) + 1),
  }));
};
