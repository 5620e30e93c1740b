import { Button } from '../../../ui/Button.tsx';
import styles from './CaptionStepButtons.module.css';
import type { StepButtonSpec } from './step-choices.ts';

/** The longest label that fits on one line. A longer label takes two lines of smaller type. */
const MAX_LINE_CHARACTERS = 20;
/** The longest label that fits in two lines of full-size type on a desktop. */
const MAX_FULL_SIZE_CHARACTERS = 32;
/** The longest label that always fits in two lines. A longer label may need a third. */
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
