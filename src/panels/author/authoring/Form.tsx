import { type ComponentProps, type ReactNode, useId, useRef, useState } from 'react';
import { findProblems } from '../../../scenario/files/find-problems.ts';
import { limits, parseScenario } from '../../../scenario/schema/schema.ts';
import { type FormValues, saveDraft, useDraft } from '../../../session/storage/drafts.ts';
import { pageSession } from '../../../session/store.ts';
import { setAuthoring } from '../../../session/story/authoring.ts';
import {
  copyStepsToStoryVersion,
  showFreePlayStepOfStop,
} from '../../../session/story/edited-run.ts';
import type { Run } from '../../../sim/run/run.ts';
import { ScenarioError } from '../../../sim/scenario/errors.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { directionOf } from '../../../text/direction.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import styles from './Authoring.module.css';
import { FieldError } from './form-values.ts';

/** Holds a form's values. Edits are stored as a draft under `name` until they are saved or discarded. */
export const useForm = (name: string, initial: FormValues) => {
  const edits = useDraft(name);
  const values = { ...initial, ...edits };
  const set = (field: string, value: string): void => {
    saveDraft(name, { ...edits, [field]: value });
  };
  return {
    values,
    set,
    /** Returns the props that connect a control to a value. */
    bind: (field: string) => ({
      name: field,
      value: values[field] ?? '',
      onChange: ({ target }: { readonly target: { readonly value: string } }) =>
        set(field, target.value),
    }),
    close(): void {
      saveDraft(name, null);
      setAuthoring(true);
    },
  };
};

export type AuthoringFormState = ReturnType<typeof useForm>;

/** A labelled single-line text input. */
export const TextField = ({
  label,
  ...input
}: ComponentProps<'input'> & { readonly label: string }) => (
  <label className={styles['field']}>
    {label}
    <input
      autoComplete="off"
      maxLength={limits.sentence}
      dir={directionOf(String(input.value))}
      {...input}
    />
  </label>
);

/** A labelled checkbox. */
export const Checkbox = ({
  form,
  name,
  children,
}: {
  readonly form: AuthoringFormState;
  readonly name: string;
  readonly children: ReactNode;
}) => (
  <label className={styles['check']}>
    <input
      type="checkbox"
      name={name}
      checked={Boolean(form.values[name])}
      onChange={({ target }) => form.set(name, target.checked ? 'on' : '')}
    />
    {children}
  </label>
);

/** Replaces the open scenario as an undoable edit, or throws a FieldError. */
export const replaceScenario = ({ protocol, scenario: before }: Run, scenario: Scenario): void => {
  const parsed = parseScenario(scenario);
  const [problem] =
    parsed.kind === 'problem' ? [parsed.report] : findProblems(protocol, scenario, () => 1);
  if (problem !== undefined) throw new FieldError('', problem.sentence);
  if (scenario.captions?.some(({ atMicros }) => atMicros > scenario.untilMicros))
    throw new FieldError('end', 'The run would end before its last caption.');
  copyStepsToStoryVersion(before, scenario);
  pageSession.rewrite(scenario);
  showFreePlayStepOfStop(pageSession);
};

interface FormDialogProps {
  readonly title: string;
  readonly run: Run;
  readonly form: AuthoringFormState;
  /** Returns the edited scenario, or throws a FieldError. */
  readonly save: () => Scenario;
  /** Returns the scenario without the item being edited. */
  readonly remove?: (() => Scenario) | undefined;
  readonly onSaved?: () => void;
  readonly children: ReactNode;
}

/** A dialog that changes the open scenario as one undoable edit. */
export const FormDialog = ({
  title,
  run,
  form,
  save,
  remove,
  onSaved,
  children,
}: FormDialogProps) => {
  const id = useId();
  const firstField = useRef<HTMLInputElement | null>(null);
  const [error, setError] = useState('');
  const apply = (edit: () => Scenario): void => {
    try {
      replaceScenario(run, edit());
      form.close();
      if (edit === save) onSaved?.();
    } catch (thrown) {
      if (!(thrown instanceof FieldError || thrown instanceof ScenarioError)) throw thrown;
      setError(thrown.message);
      if (thrown instanceof FieldError) document.getElementsByName(thrown.field)[0]?.focus();
    }
  };
  const foot = (
    <>
      {error !== '' && (
        <p role="alert" className={styles['error']}>
          {error}
        </p>
      )}
      {remove && (
        <Button large onClick={() => apply(remove)}>
          Remove
        </Button>
      )}
      <Button large onClick={form.close}>
        Discard changes
      </Button>
      <Button large variant="accent" type="submit" form={id}>
        Save
      </Button>
    </>
  );
  return (
    <Dialog title={title} initialFocus={firstField} foot={foot} onClose={() => setAuthoring(true)}>
      <form
        id={id}
        ref={(element) => {
          firstField.current = element?.querySelector('input') ?? null;
        }}
        className={styles['form']}
        onSubmit={(event) => {
          event.preventDefault();
          apply(save);
        }}
      >
        {children}
      </form>
    </Dialog>
  );
};
