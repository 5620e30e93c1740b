import {
  type ComponentProps,
  type FormEvent,
  type KeyboardEvent,
  type ReactNode,
  useEffect,
  useId,
  useRef,
} from 'react';
import { Button } from '../../../ui/Button.tsx';
import styles from './ScriptLineForm.module.css';

/** A validation error in a row's form. */
export interface LineFormError {
  /** Whether the error is in the time or in another field. */
  readonly what: 'time' | 'rest';
  readonly sentence: string;
}

/**
 * Scrolls the script so that a form and its line are visible, or at least their start.
 * `scrollIntoView` would scroll the page as well.
 */
const reveal = (form: HTMLElement): void => {
  const panel = form.closest('section');
  const head = panel?.querySelector('header');
  if (panel == null || head == null) return;
  const { top, bottom } = (form.closest('li') ?? form).getBoundingClientRect();
  const roomTop = head.getBoundingClientRect().bottom;
  const roomBottom = panel.getBoundingClientRect().bottom;
  if (top < roomTop) panel.scrollTop += top - roomTop;
  else if (bottom > roomBottom) {
    panel.scrollTop += Math.min(top - roomTop, form.getBoundingClientRect().bottom - roomBottom);
  }
};

/** Returns a key handler that cancels a form on Escape. */
export const closesOnEscape =
  (onCancel: () => void) =>
  (event: KeyboardEvent<HTMLElement>): void => {
    // A dropdown renders elsewhere on the page and handles Escape itself.
    const isWithin = event.target instanceof Node && event.currentTarget.contains(event.target);
    if (event.key !== 'Escape' || !isWithin) return;
    event.preventDefault();
    onCancel();
  };

interface ScriptLineFormProps {
  /** The submit button's label. */
  readonly submit: string;
  readonly wrong: LineFormError | null;
  /** Whether to focus the first field. */
  readonly isNew: boolean;
  readonly onSubmit: (event: FormEvent<HTMLFormElement>) => void;
  readonly onCancel: () => void;
  readonly children: ReactNode;
}

/** The form for one script line. It scrolls into view when opened, and Escape cancels it. */
export const ScriptLineForm = ({
  submit,
  wrong,
  isNew,
  onSubmit,
  onCancel,
  children,
}: ScriptLineFormProps) => {
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    if (isNew) form.current?.querySelector('input')?.select();
    if (form.current !== null) reveal(form.current);
  }, [isNew]);
  return (
    <form
      ref={form}
      className={styles['form']}
      onSubmit={onSubmit}
      onKeyDown={closesOnEscape(onCancel)}
    >
      {children}
      {wrong !== null && (
        <p className={styles['wrong']} role="alert">
          {wrong.sentence}
        </p>
      )}
      <div className={styles['foot']}>
        <Button onClick={onCancel}>Cancel</Button>
        <Button variant="accent" type="submit">
          {submit}
        </Button>
      </div>
    </form>
  );
};

/** The time of a line, in seconds. */
export const TimeField = ({
  isWrong,
  ...input
}: { readonly isWrong: boolean } & ComponentProps<'input'>) => {
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (isWrong) field.current?.focus();
  }, [isWrong]);
  return (
    <div className={styles['field']}>
      <label htmlFor={id}>Time in seconds</label>
      <input
        ref={field}
        id={id}
        className={styles['text']}
        inputMode="decimal"
        autoComplete="off"
        aria-invalid={isWrong}
        {...input}
      />
    </div>
  );
};
