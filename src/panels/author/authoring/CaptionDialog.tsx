import { useState } from 'react';
import { formatSeconds } from '../../../scenario/links/seconds.ts';
import { limits } from '../../../scenario/schema/schema.ts';
import type { AuthoringForm } from '../../../session/story/authoring.ts';
import { hashOf } from '../../../sim/run/fingerprint.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './Authoring.module.css';
import {
  applyCaption,
  captionFormValues,
  removeQuestionOrCaption,
  suggestedEndMicros,
} from './caption-form.ts';
import { type AuthoringFormState, FormDialog, TextField, useForm } from './Form.tsx';
import { readSecondsField, repeatedFieldIndicesOf } from './form-values.ts';
import { goToStep } from './step-actions.ts';

const QuestionFields = ({
  form,
  isComputed,
}: {
  readonly form: AuthoringFormState;
  readonly isComputed: boolean;
}) => {
  const rows = repeatedFieldIndicesOf(form.values, 'option');
  const radio = (value: string, label: string) => (
    <label className={styles['check']}>
      <input
        type="radio"
        {...form.bind('correct')}
        value={value}
        checked={form.values['correct'] === value}
      />
      {label}
    </label>
  );
  return (
    <>
      <TextField
        label="Question"
        placeholder="Can the old leader still commit a write?"
        {...form.bind('question')}
      />
      {rows.map((row) => (
        <div key={row} className={styles['columns']}>
          <TextField
            label={`Option ${row + 1}`}
            placeholder={row < 2 ? '' : 'Leave blank to omit'}
            {...form.bind(`option${row}`)}
          />
          <TextField label={`Feedback ${row + 1} (optional)`} {...form.bind(`reply${row}`)} />
          {radio(`${row}`, `Option ${row + 1} is correct`)}
        </div>
      ))}
      {isComputed && radio('computed', 'The run determines the correct option')}
      {rows.length < limits.options && (
        <Button onClick={() => form.set(`option${rows.length}`, '')}>Add option</Button>
      )}
    </>
  );
};

/** Adds or edits a caption and its question. */
export const CaptionDialog = ({ run, kind, index = -1 }: AuthoringForm & { readonly run: Run }) => {
  const { scenario } = run;
  const caption = scenario.captions?.[index];
  const noun = kind === 'question' || caption?.ask !== undefined ? 'question' : 'caption';
  const [hasQuestion, setHasQuestion] = useState(noun === 'question');
  const form = useForm(`${noun}.${hashOf(caption ?? scenario.protocol)}`, {
    ...captionFormValues(caption ?? { atMicros: run.nowMicros, text: '' }),
    end: formatSeconds(suggestedEndMicros(scenario, run.nowMicros)),
  });
  // If a stop already exists at this time, the new stop is placed a microsecond later. After saving, the run seeks
  // there, so that the author's next step is added after the new stop.
  const { nowMicros } = run;
  const followsStop =
    caption === undefined &&
    form.values['time'] === formatSeconds(nowMicros) &&
    scenario.captions?.some(({ atMicros }) => atMicros === nowMicros);
  return (
    <FormDialog
      title={`${caption ? 'Edit' : 'Add'} ${noun}`}
      run={run}
      form={form}
      save={() =>
        applyCaption(
          { ...scenario, untilMicros: readSecondsField(form.values, 'end') },
          index,
          form.values,
          hasQuestion,
        )
      }
      remove={caption && (() => removeQuestionOrCaption(scenario, index))}
      onSaved={() => {
        if (followsStop) goToStep(nowMicros + 1);
      }}
    >
      {hasQuestion && (
        <QuestionFields
          form={form}
          isComputed={(caption?.ask?.answer.kind ?? 'option') !== 'option'}
        />
      )}
      <TextField label={hasQuestion ? 'Caption (optional)' : 'Caption'} {...form.bind('text')} />
      <div className={styles['columns']}>
        <TextField label="Time in seconds" inputMode="decimal" {...form.bind('time')} />
        <TextField label="Run ends at (seconds)" inputMode="decimal" {...form.bind('end')} />
      </div>
      {caption && !hasQuestion && (
        <Button onClick={() => setHasQuestion(true)}>Ask a question at this stop</Button>
      )}
      <small>
        The story pauses at each caption.{hasQuestion && ' Ask before the run shows the outcome.'}
      </small>
    </FormDialog>
  );
};
