import { useRef, useState } from 'react';
import type { RuleId } from '../../../sim/data/identifiers.ts';
import { tipAttributes } from '../../../ui/Button.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { usePauseWhileOpen } from '../../common/use-pause-while-open.ts';
import styles from './CitationLink.module.css';
import type { CitationLabel } from './feed.ts';

const RulePopover = lazyComponent(
  async () => (await import('../../run/rules/RulePopover.tsx')).default,
);

interface CitationLinkProps {
  readonly cited: CitationLabel;
  /** Whether the Tab key stops here. */
  readonly isStop?: boolean;
}

/** A citation: a button that explains a rule, or a link to the paper. */
export const CitationLink = ({
  cited: { rule, label, claim, url },
  isStop = true,
}: CitationLinkProps) => {
  const tip = tipAttributes({ tip: claim ?? undefined });
  if (rule !== null) return <RuleButton {...{ rule, label, claim, isStop }} />;
  return url === null ? (
    <span className={styles['cited']} {...tip}>
      {label}
    </span>
  ) : (
    <a
      className={styles['cited']}
      href={url}
      target="_blank"
      rel="noreferrer"
      tabIndex={isStop ? 0 : -1}
      {...tip}
    >
      {label}
    </a>
  );
};

interface RuleButtonProps {
  readonly rule: RuleId;
  readonly label: string;
  readonly claim: string | null;
  readonly isStop: boolean;
}

const RuleButton = ({ rule, label, claim, isStop }: RuleButtonProps) => {
  const [isOpen, setIsOpen] = useState(false);
  usePauseWhileOpen(isOpen);
  const button = useRef<HTMLButtonElement>(null);
  return (
    <>
      <button
        ref={button}
        type="button"
        className={styles['cited']}
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        tabIndex={isStop ? 0 : -1}
        {...tipAttributes({ tip: claim ?? undefined })}
        onClick={() => setIsOpen(true)}
      >
        {label}
      </button>
      {isOpen && (
        <RulePopover rule={rule} anchor={() => button.current} onClose={() => setIsOpen(false)} />
      )}
    </>
  );
};
