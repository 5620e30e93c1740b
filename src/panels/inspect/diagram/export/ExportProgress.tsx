import { formatInteger } from '../../../../kit/presentation/words.ts';
import { Button } from '../../../../ui/Button.tsx';
import styles from './ExportPopover.module.css';

interface ExportProgressProps {
  readonly name: string;
  readonly events: number;
  readonly allEvents: number;
  readonly onCancel: () => void;
}

/** Shows export progress and a cancel button. */
export const ExportProgress = ({ name, events, allEvents, onCancel }: ExportProgressProps) => (
  <div className={styles['making']}>
    <p className={styles['name']}>{name}</p>
    <div className={styles['way']}>
      <progress
        className={styles['progress']}
        aria-label="Written so far"
        max={allEvents}
        value={events}
      />
      {/* Cancel takes the focus, because this view has replaced the button that had it. */}
      <Button onClick={onCancel} autoFocus>
        Cancel
      </Button>
    </div>
    <p className={styles['about']}>
      {formatInteger(events)} of {formatInteger(allEvents)} events
    </p>
  </div>
);
