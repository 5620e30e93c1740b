import { useSession } from '../../session/store.ts';
import { useIsCodeFromLink } from '../../session/user-protocol/written-here.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import styles from './CodeFromLinkBadge.module.css';

/** Follows the title of a protocol whose code came in a link, since that code can claim any title and any verdict. */
export const CodeFromLinkBadge = ({ protocol }: { readonly protocol: Protocol | undefined }) =>
  useIsCodeFromLink(protocol) && <span className={styles['fromLink']}>From a link</span>;

/** The title and badge of such a protocol, for a page without the top bar. */
export const CodeFromLinkHeading = () => {
  const protocol = useSession(({ run }) => run?.protocol);
  return (
    useIsCodeFromLink(protocol) && (
      <p className={styles['origin']}>
        <b>{protocol?.title}</b> <CodeFromLinkBadge protocol={protocol} />
      </p>
    )
  );
};
