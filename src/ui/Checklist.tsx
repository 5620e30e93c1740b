import { useState } from 'react';
import { Button } from './Button.tsx';
import styles from './Checklist.module.css';

interface ChecklistProps {
  readonly question: string;
  readonly options: readonly string[];
  readonly submitLabel: string;
  readonly onSubmit: (checked: readonly string[]) => void;
}

const focusFirstOption = (element: HTMLElement | null): void =>
  element?.querySelector('input')?.focus({ preventScroll: true });

/** Asks for any number of short options, and takes the focus. None is checked at first. */
export const Checklist = ({ question, options, submitLabel, onSubmit }: ChecklistProps) => {
  const [checked, setChecked] = useState<readonly string[]>([]);
  return (
    <form
      ref={focusFirstOption}
      className={styles['checklist']}
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit(checked);
      }}
    >
      <fieldset>
        <legend>{question}</legend>
        {options.map((option) => (
          <label key={option}>
            <input
              type="checkbox"
              checked={checked.includes(option)}
              onChange={({ target }) =>
                setChecked(
                  target.checked ? [...checked, option] : checked.filter((each) => each !== option),
                )
              }
            />
            {option}
          </label>
        ))}
      </fieldset>
      <Button type="submit" variant="accent">
        {submitLabel}
      </Button>
    </form>
  );
};
