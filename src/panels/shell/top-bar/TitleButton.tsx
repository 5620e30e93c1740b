import type { MouseEventHandler, ReactNode } from 'react';
import { directionOf } from '../../../text/direction.ts';
import { type Tip, tipAttributes } from '../../../ui/Button.tsx';
import { ChevronIcon } from '../../../ui/icons.tsx';
import styles from './TitleButton.module.css';

interface TitleButtonProps extends Tip {
  /** Secondary text that follows the title in less prominent type, such as `Free play`. */
  readonly context: string;
  /** True to style `context` as a warning. */
  readonly isCaution?: boolean;
  readonly title: string;
  /** A badge beside the title. The title is truncated if necessary to make room for it. */
  readonly badge?: ReactNode;
  /** What the button does, for screen readers. */
  readonly action?: string;
  readonly popup?: 'dialog' | 'menu';
  readonly onClick: MouseEventHandler<HTMLElement>;
}

/**
 * A page's title in the top bar. It is a button that opens a dialog or menu for choosing another item, such as another
 * story.
 */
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
