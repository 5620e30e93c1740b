import { Icon } from '../../../ui/icons.tsx';
import styles from './RequirementList.module.css';

/** One requirement of a design problem, or one winning condition of a challenge. */
export interface RequirementRow {
  readonly text: string;
  /** The rest of the sentence after `text`. It is not shown in bold. */
  readonly condition?: string;
  readonly status: keyof typeof STATUSES;
  /** Says why the requirement is met or not. */
  readonly detail: string;
  /**
   * A reservation about a requirement that is met. It is shown even in a compact list, and the row's Watch button then
   * plays the run that demonstrates it.
   */
  readonly caveat?: string | undefined;
  /** Whether there is a run to watch. */
  readonly hasRun: boolean;
}

const STATUSES = {
  met: { name: 'Met', mark: 'm2.5 8.5 3.8 3.8 7.2-8.3' },
  unmet: { name: 'Not met', mark: 'm3.5 3.5 9 9m0-9-9 9' },
  pending: { name: 'Not judged yet', mark: 'M8 2.5A5.5 5.5 0 1 1 2.5 8' },
  open: { name: 'Not met yet', mark: 'M8 2.5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11' },
  unknown: { name: 'Not judged', mark: 'M8 8h0' },
  dropped: { name: 'Dropped', mark: 'M3.5 8h9' },
} as const;

interface RequirementListProps {
  readonly rows: readonly RequirementRow[];
  /** The index of the row whose run is on the stage. */
  readonly watched?: number | undefined;
  /** If true, the rows leave out their `detail`. */
  readonly isCompact?: boolean;
  readonly onWatch?: (index: number) => void;
}

/**
 * A list of requirements, each with its verdict and reason. With `onWatch`, a row that has a run gets a button to play
 * it.
 */
export const RequirementList = ({ isCompact, onWatch, rows, watched }: RequirementListProps) => (
  <ul className={styles['list']} aria-label="Requirements" data-compact={isCompact}>
    {rows.map(({ caveat, condition = '', detail, hasRun, status, text }, index) => (
      <li
        // biome-ignore lint/suspicious/noArrayIndexKey: two rows can have the same text
        key={index}
        className={styles['row']}
        data-status={status}
        aria-current={index === watched}
      >
        <span className={styles['mark']} role="img" aria-label={STATUSES[status].name}>
          <Icon>
            <path strokeWidth="2.2" d={STATUSES[status].mark} />
          </Icon>
        </span>
        <p>
          <b>{text}</b>
          {condition} {!isCompact && <span>{detail}</span>}
          {caveat && <small>{` ${caveat}.`}</small>}
        </p>
        {onWatch && (
          <button
            type="button"
            className={styles['watch']}
            aria-label={`${status === 'unmet' ? 'Watch it fail' : 'Watch a run'}: ${text}${condition}`}
            aria-description={`${STATUSES[status].name}. ${detail}${caveat ? ` ${caveat}.` : ''}`}
            disabled={!hasRun}
            onClick={() => onWatch(index)}
          >
            <Icon>
              <path d="M4 2.5v11L13.2 8z" />
            </Icon>
          </button>
        )}
      </li>
    ))}
  </ul>
);
