import { networkFaultLabelOf } from '../../../session/network/network-tags.ts';
import { openNetworkDial } from '../../../session/network/open-dial.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import styles from './DegradedNetworkBadge.module.css';

/**
 * A tag in the setup line that appears while any link is lossy or slow. Clicking it opens the dial that sets the loss
 * or delay.
 */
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
