import { limits } from '../../../scenario/schema/schema.ts';
import { hashOf } from '../../../sim/run/fingerprint.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './Authoring.module.css';
import { type AuthoringFormState, Checkbox, FormDialog, TextField, useForm } from './Form.tsx';
import { repeatedFieldIndicesOf } from './form-values.ts';
import { allowedMoveChoices, goalConditionChoices } from './goal-choices.ts';
import { goalFormValues, scenarioWithChallengeGoal } from './goal-form.ts';

interface FieldsProps {
  readonly run: Run;
  readonly form: AuthoringFormState;
}

const ConditionFields = ({ run, form }: FieldsProps) => {
  const rows = repeatedFieldIndicesOf(form.values, 'condition');
  const choices = [...goalConditionChoices(run)];
  return (
    <>
      {rows.map((row) => (
        <div key={row} className={styles['columns']}>
          <label className={styles['field']}>
            {row === 0 ? 'Winning condition' : `And condition ${row + 1}`}
            <select {...form.bind(`condition${row}`)}>
              <option value="">None</option>
              {choices.map(([key, { label }]) => (
                <option key={key} value={key}>
                  {label}
                </option>
              ))}
            </select>
          </label>
          {form.values[`condition${row}`]?.startsWith('node ') && (
            <TextField
              label="Required value"
              placeholder="As on the stage: Leader, x=1, 3"
              maxLength={limits.word}
              {...form.bind(`value${row}`)}
            />
          )}
        </div>
      ))}
      <Button
        disabled={rows.length >= limits.challengeItems}
        onClick={() => form.set(`condition${rows.length}`, '')}
      >
        Add condition
      </Button>
      <Checkbox form={form} name="atEnd">
        Check the conditions only at the end of the run
      </Checkbox>
    </>
  );
};

const MoveFields = ({ run, form }: FieldsProps) => (
  <fieldset className={styles['columns']}>
    <legend>Permitted moves</legend>
    {allowedMoveChoices(run).map(({ key, label }) => (
      <div key={key} className={styles['allowance']}>
        <Checkbox form={form} name={`allow ${key}`}>
          {label}
        </Checkbox>
        {form.values[`allow ${key}`] && (
          <input
            aria-label={`Limit: ${label}`}
            placeholder="No limit"
            inputMode="numeric"
            size={6}
            {...form.bind(`limit ${key}`)}
          />
        )}
      </div>
    ))}
  </fieldset>
);

/** Turns the scenario into a challenge, or edits its challenge. */
export const ChallengeGoalDialog = ({ run }: { readonly run: Run }) => {
  const { challenge, ...withoutGoal } = run.scenario;
  const form = useForm(`goal.${hashOf(challenge ?? run.protocol.id)}`, goalFormValues(run));
  const disabledRules = run.protocol.rules.filter(({ id }) => run.scenario.rulesOff?.includes(id));
  return (
    <FormDialog
      title={challenge ? 'Edit goal' : 'Set goal'}
      run={run}
      form={form}
      save={() => scenarioWithChallengeGoal(run, form.values)}
      remove={challenge && (() => withoutGoal)}
    >
      <TextField
        label="Goal"
        placeholder="Lose an acknowledged write with one crash."
        {...form.bind('goal')}
      />
      <TextField label="Title" {...form.bind('title')} />
      <ConditionFields run={run} form={form} />
      <MoveFields run={run} form={form} />
      <Checkbox form={form} name="hold">
        Hold messages between servers until the player delivers them
      </Checkbox>
      <div className={styles['columns']}>
        <TextField
          label="Player takes over at (seconds)"
          inputMode="decimal"
          {...form.bind('time')}
        />
        <TextField label="Run ends at (seconds)" inputMode="decimal" {...form.bind('end')} />
      </div>
      <Checkbox form={form} name="trim">
        Remove actions and captions after the player takes over
      </Checkbox>
      <label className={styles['field']}>
        Hints, one per line (optional)
        <textarea {...form.bind('hints')} />
      </label>
      <label className={styles['field']}>
        Explanation after a win (optional)
        <textarea maxLength={limits.paragraph} {...form.bind('explanation')} />
      </label>
      {disabledRules.map(({ id, title }) => (
        <Checkbox key={id} form={form} name={`restore ${id}`}>
          After a win, offer a replay with “{title}” restored
        </Checkbox>
      ))}
      <TextField label="Par (optional)" inputMode="numeric" {...form.bind('par')} />
      {challenge?.solution ? (
        <Checkbox form={form} name="solution">
          Keep the stored solution
        </Checkbox>
      ) : (
        <small>To store a solution, play the challenge and choose “Save as solution”.</small>
      )}
    </FormDialog>
  );
};
