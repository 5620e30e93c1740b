import { NumberField as Base } from '@base-ui/react/number-field';
import { type KeyboardEvent, useId } from 'react';
import type { QuantityRule } from '../text/quantity.ts';
import styles from './Field.module.css';
import { useTypedNumber } from './use-typed-number.ts';

interface NumberFieldProps extends QuantityRule {
  readonly label: string;
  readonly value: number;
  readonly onChange: (value: number) => void;
}

/** A bounded number with step buttons. The input takes none of Base UI's handlers, which drop the letters of a typed unit. */
export const NumberField = ({ label, value, onChange, ...rule }: NumberFieldProps) => {
  const { maximum, minimum, step = 1, unit } = rule;
  const { commit, problem, set, shown, text, type } = useTypedNumber(value, rule, onChange);
  const id = useId();
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, nativeEvent, shiftKey } = event;
    if (nativeEvent.isComposing) return;
    if (key === 'ArrowUp' || key === 'ArrowDown') {
      event.preventDefault();
      set(shown + (key === 'ArrowUp' ? step : -step) * (shiftKey ? 10 : 1));
    } else if ((key === 'Enter' || key === 'Escape') && !commit()) {
      // The form stays open, so that the reason can be read.
      event.preventDefault();
      event.stopPropagation();
    }
  };
  return (
    <>
      <Base.Root
        id={id}
        value={shown}
        min={minimum}
        max={maximum}
        step={step}
        format={{ useGrouping: false, maximumFractionDigits: 6 }}
        onValueChange={(next) => next !== null && set(next)}
      >
        <Base.Group className={styles['group']}>
          <Base.Decrement className={styles['step']} aria-label={`Decrease: ${label}`}>
            −
          </Base.Decrement>
          <Base.Input
            render={({ ref }) => (
              <input
                ref={ref}
                id={id}
                className={styles['input']}
                aria-label={unit ? `${label.replace(` (${unit})`, '')} (${unit})` : label}
                aria-describedby={problem === null ? undefined : `${id}-problem`}
                inputMode={minimum < 0 ? 'text' : 'decimal'}
                autoComplete="off"
                spellCheck={false}
                value={text}
                onChange={({ target }) => type(target.value)}
                onBlur={commit}
                onKeyDown={onKeyDown}
              />
            )}
          />
          {unit !== undefined && (
            <span className={styles['unit']} aria-hidden="true">
              {unit}
            </span>
          )}
          <Base.Increment className={styles['step']} aria-label={`Increase: ${label}`}>
            +
          </Base.Increment>
        </Base.Group>
      </Base.Root>
      {problem !== null && (
        <p id={`${id}-problem`} className={styles['problem']} role="alert" data-refusal>
          {problem}
        </p>
      )}
    </>
  );
};
