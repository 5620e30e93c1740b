import { Dialog as Base } from '@base-ui/react/dialog';
import type { ReactNode, RefObject } from 'react';
import { CANCEL } from '../text/standard-shortcuts.ts';
import styles from './Dialog.module.css';
import { IconButton } from './IconButton.tsx';
import { CrossIcon } from './icons.tsx';

interface DialogProps {
  readonly title: string;
  readonly onClose: () => void;
  /** The element to focus on opening. Defaults to the first control. */
  readonly initialFocus?: RefObject<HTMLElement | null>;
  /** For a short form. */
  readonly narrow?: boolean;
  /** A large, fixed-size dialog whose body scrolls. */
  readonly roomy?: boolean;
  /** A large, fixed-size dialog whose children manage their own scrolling. */
  readonly panes?: boolean;
  /** Footer buttons, which do not scroll. */
  readonly foot?: ReactNode;
  readonly children: ReactNode;
}

/** A modal dialog, open while mounted. Escape or an outside click calls `onClose`. */
export const Dialog = ({
  title,
  onClose,
  initialFocus,
  narrow = false,
  roomy = false,
  panes = false,
  foot,
  children,
}: DialogProps) => (
  <Base.Root open onOpenChange={(open) => !open && onClose()}>
    <Base.Portal>
      <Base.Backdrop className={styles['scrim']} />
      <Base.Popup
        data-modal
        className={`${styles['popup']} ${narrow ? styles['narrow'] : ''} ${panes ? styles['panes'] : ''} ${roomy ? styles['roomy'] : ''}`}
        {...(initialFocus === undefined ? {} : { initialFocus })}
      >
        <div className={styles['head']}>
          <Base.Title className={styles['title']}>{title}</Base.Title>
          <IconButton label="Close" shortcut={CANCEL} variant="bare" onClick={onClose}>
            <CrossIcon />
          </IconButton>
        </div>
        <div className={styles['body']}>{children}</div>
        {foot !== undefined && <div className={styles['foot']}>{foot}</div>}
      </Base.Popup>
    </Base.Portal>
  </Base.Root>
);
