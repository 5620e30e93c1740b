import type { MouseEventHandler, ReactNode } from 'react';
import { directionOf } from '../../../text/direction.ts';
import { type Tip, tipAttributes } from '../../../ui/Button.tsx';
import { ChevronIcon } from '../../../ui/icons.tsx';
import styles from './TitleButton.module.css';

interface TitleButtonProps extends Tip {
  /** Follows the title in quieter type: `Free play`. */
  readonly context: string;
  /** Whether the context is a warning. */
  readonly isCaution?: boolean;
  readonly title: string;
  /** Stands beside the title, which is shortened to make room for it. */
  readonly badge?: ReactNode;
  /** What the button does, for screen readers. */
  readonly action?: string;
  readonly popup?: 'dialog' | 'menu';
  readonly onClick: MouseEventHandler<HTMLElement>;
}

/** A page's title in the top bar, which opens a dialog to choose something else. */
export const TitleButton = ({
  context,
  isCaution = false,
  title,
  badge,
  action,
  popup = 'dialog',
  onClick,
  ...tip
}: TitleButtonProps) => (
  <button
    type="button"
    className={styles['button']}
    aria-haspopup={popup}
    data-caution={isCaution}
    onClick={onClick}
    {...tipAttributes(tip)}
  >
    <span className={styles['title']}>
      <span dir={directionOf(title)}>{title}</span>
      {badge}
      <ChevronIcon />
    </span>
    <span className={styles['context']} dir={directionOf(context)}>
      {' '}
      {context}{' '}
    </span>
    {action !== undefined && <span className="unseen">{action}</span>}
  </button>
);
