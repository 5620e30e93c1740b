import { networkFaultLabelOf } from '../../../session/network/network-tags.ts';
import { openNetworkDial } from '../../../session/network/open-dial.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import styles from './DegradedNetworkBadge.module.css';

/** Says that links are lossy or slow, for as long as they are, and opens their dial. */
export const DegradedNetworkBadge = ({ isWide }: { readonly isWide: boolean }) => {
  const session = useContextSession();
  const run = useSession((state) => state.run);
  const changes = useSession((state) => state.run?.world.linkChanges);
  const tag = run && changes?.length ? networkFaultLabelOf(run, isWide) : null;
  return (
    tag && (
      <button
        type="button"
        className={styles['tag']}
        data-tip={tag.tip}
        onClick={() => openNetworkDial(session, tag.dial)}
      >
        {tag.text}
      </button>
    )
  );
};
