import { Button } from '../../../ui/Button.tsx';
import styles from './CaptionStepButtons.module.css';
import type { StepButtonSpec } from './step-choices.ts';

/** A longer label takes two lines of smaller type. */
const MAX_LINE_CHARACTERS = 20;
/** On a desktop, this many fit in two lines of full size. */
const MAX_FULL_SIZE_CHARACTERS = 32;
/** A longer one may need a third line. */
const MAX_TWO_LINE_CHARACTERS = 42;

/** A button beside the caption. */
export const StepButton = ({ label, destination, ...button }: StepButtonSpec) => (
  <Button
    large
    className={styles['step'] ?? ''}
    data-long={label.length > MAX_LINE_CHARACTERS}
    data-longer={label.length > MAX_FULL_SIZE_CHARACTERS}
    data-longest={label.length > MAX_TWO_LINE_CHARACTERS}
    {...button}
  >
    {destination === undefined ? (
      label
    ) : (
      <span className={styles['titled']}>
        {label} <span>{destination}</span>
      </span>
    )}
  </Button>
);
