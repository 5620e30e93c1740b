import { useIsFromLink } from '../../session/own/written-here.ts';
import { useSession } from '../../session/store.ts';
import { changesOf, formatChange } from '../../sim/changes/changes.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { tipAttributes } from '../../ui/Button.tsx';
import styles from './ChangedLine.module.css';

/** Follows the title of a protocol whose code came in a link, since that code can claim any title and any verdict. */
export const LinkBadge = ({ protocol }: { readonly protocol: Protocol | undefined }) =>
  useIsFromLink(protocol) && <span className={styles['fromLink']}>From a link</span>;

/**
 * Names the changed blanks of the session's run, or says that its code is from a link, so that it is not taken for a
 * built-in protocol. A badge leaves the formulas to its tooltip.
 */
export const ChangedLine = ({ isBadge = false }: { readonly isBadge?: boolean }) => {
  const text = useSession(
    ({ run }) => run && changesOf(run.protocol, run.scenario).map(formatChange).join('; '),
  );
  const protocol = useSession(({ run }) => run?.protocol);
  if (useIsFromLink(protocol))
    return (
      <p className={styles['origin']}>
        <b>{protocol?.title}</b> <LinkBadge protocol={protocol} />
      </p>
    );
  if (!text) return null;
  return isBadge ? (
    <p className={styles['badge']} {...tipAttributes({ tip: text })}>
      Algorithm changed
    </p>
  ) : (
    <p className={styles['line']}>
      <b>Algorithm changed:</b> <span translate="no">{text}</span>
    </p>
  );
};
