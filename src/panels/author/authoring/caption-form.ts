import { formatSeconds } from '../../../scenario/links/seconds.ts';
import { changeCaption } from '../../../session/branches/script-edits.ts';
import type { FormValues } from '../../../session/storage/drafts.ts';
import { copyStepsToStoryVersion } from '../../../session/story/edited-run.ts';
import { type Micros, seconds } from '../../../sim/data/time.ts';
import type { Caption, Prediction, Scenario } from '../../../sim/scenario/scenario.ts';
import {
  FieldError,
  readSecondsField,
  readTextField,
  repeatedFieldIndicesOf,
} from './form-values.ts';
import { insertStep } from './story-steps.ts';

const CORRECT = 'Correct.';
const INCORRECT = 'Not quite.';

/**
 * Converts a caption to form values. The default feedback ("Correct." or "Not quite.") is left blank, so that it is
 * right again if the author marks another option as correct.
 */
export const captionFormValues = ({ atMicros, text, ask }: Caption): FormValues => {
  const values: Record<string, string> = {
    time: formatSeconds(atMicros),
    text: text === ask?.question ? '' : text,
    option0: '',
    option1: '',
  };
  if (ask === undefined) return values;
  const isFixed = ask.answer.kind === 'option';
  ask.options.forEach(({ text: option, reply }, index) => {
    values[`option${index}`] = option;
    values[`reply${index}`] = isFixed && [CORRECT, INCORRECT].includes(reply) ? '' : reply;
  });
  return {
    ...values,
    question: ask.question,
    correct: ask.answer.kind === 'option' ? `${ask.answer.option - 1}` : 'computed',
  };
};

/**
 * Suggests when a story should end. A scenario without captions ends 5 s after its last action or the current time,
 * because a playground lasts an hour, which is too long to play to the end.
 */
export const suggestedEndMicros = (
  { captions = [], script, untilMicros }: Scenario,
  nowMicros: Micros,
): Micros =>
  captions.length > 0
    ? untilMicros
    : Math.min(
        untilMicros,
        Math.max(nowMicros, ...script.map(({ atMicros }) => atMicros)) + seconds(5),
      );

const readQuestion = (values: FormValues, before: Prediction | undefined): Prediction => {
  const question = readTextField(values, 'question', 'Enter the question.');
  const rows = repeatedFieldIndicesOf(values, 'option').filter(
    (row) => readTextField(values, `option${row}`) !== '',
  );
  if (rows.length < 2)
    throw new FieldError(rows.includes(0) ? 'option1' : 'option0', 'Enter at least two options.');
  const computed = values['correct'] === 'computed' ? before : undefined;
  const correct = rows.findIndex((row) => `${row}` === values['correct']);
  if (computed === undefined && correct < 0)
    throw new FieldError('correct', 'Mark one option as correct.');
  const options = rows.map((row, index) => {
    const text = readTextField(values, `option${row}`);
    const reply =
      readTextField(values, `reply${row}`, computed && 'Enter feedback for each option.') ||
      (index === correct ? CORRECT : INCORRECT);
    const old = computed?.options[row];
    // Computed answers are matched against an option's `value`, or else its text. So a reworded option keeps its old
    // text as its `value`.
    const value = old?.value ?? (old?.text === text ? undefined : old?.text);
    return { text, reply, ...(value !== undefined && { value }) };
  });
  if (new Set(options.map(({ text }) => text)).size < options.length)
    throw new FieldError('option0', 'Two options are the same. Change one of them.');
  return { question, options, answer: computed?.answer ?? { kind: 'option', option: correct + 1 } };
};

/** Replaces the caption at an index, or adds a stop if the index is -1. Throws a FieldError for invalid values. */
export const applyCaption = (
  scenario: Scenario,
  index: number,
  values: FormValues,
  hasQuestion: boolean,
): Scenario => {
  const before = scenario.captions?.[index];
  const ask = hasQuestion ? readQuestion(values, before?.ask) : undefined;
  const text =
    readTextField(values, 'text') ||
    ask?.question ||
    readTextField(values, 'text', 'Enter the caption.');
  const atMicros = readSecondsField(values, 'time', scenario.untilMicros);
  for (const other of scenario.captions ?? []) {
    if (other === before || other.ask === undefined || ask === undefined) continue;
    if (other.atMicros === atMicros && before?.atMicros === atMicros)
      throw new FieldError('time', 'There is already a question at this time.');
    if (other.ask.question === ask.question)
      throw new FieldError('question', 'The story already asks this question. Reword it.');
  }
  const caption = { ...before, atMicros, text, ...(ask && { ask }) };
  const others = changeCaption(scenario, index, null);
  // Reuses the run's computed steps for the scenario without this caption. If a stop and an action are at the same
  // instant, only those steps record their order.
  copyStepsToStoryVersion(scenario, others);
  const edited =
    before?.atMicros === atMicros
      ? { ...scenario, captions: scenario.captions?.with(index, caption) ?? [] }
      : insertStep(others, { kind: 'stop', atMicros, captions: [caption] });
  // Extends the run if a question is at its very end, because a story that has ended shows its answers instead of
  // asking.
  const asksAtEnd = edited.captions?.some(
    (each) => each.ask && each.atMicros === edited.untilMicros,
  );
  return asksAtEnd ? { ...edited, untilMicros: edited.untilMicros + seconds(1) } : edited;
};

/**
 * Removes the question from the caption at an index. Removes the whole caption if it has no question, or no text
 * besides the question.
 */
export const removeQuestionOrCaption = (scenario: Scenario, index: number): Scenario => {
  const { ask, ...caption } = scenario.captions?.[index] ?? { atMicros: 0, text: '' };
  return changeCaption(
    scenario,
    index,
    ask === undefined || ask.question === caption.text ? null : caption,
  );
};
