import { pauseAt } from '../../../session/playback/step-through.ts';
import { useContextSession } from '../../../session/store.ts';
import type { Micros } from '../../../sim/data/time.ts';
import { StepThroughIcon } from './history-icons.tsx';
import styles from './RecentRequestsPanel.module.css';

/** Returns a function that pauses the run at a given time and moves the focus to the Next button. */
export const useStepThrough = (): ((atMicros: Micros) => void) => {
  const session = useContextSession();
  return (atMicros) => {
    pauseAt(session, atMicros);
    document.querySelector<HTMLElement>('[data-main-action]')?.focus();
  };
};

interface StepThroughProps {
  /** The row's name, for a screen reader. */
  readonly name: string;
  readonly onClick: () => void;
}

/**
 * The last cell of a row in What happened. Its "Step through" button goes back to the row's action, so that Next can
 * explain each phase.
 */
export const StepThroughButtonCell = ({ name, onClick }: StepThroughProps) => (
  <td className={styles['step']}>
    <button type="button" aria-label="Step through" aria-description={name} onClick={onClick}>
      <span>Step through</span>
      <StepThroughIcon />
    </button>
  </td>
);
