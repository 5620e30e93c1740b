import styles from './StoryBand.module.css';

/**
 * Tells the user that an action has had no effect yet because playback is paused. It mentions Next only if `hasNext` is
 * set, which means that the main button currently reads "Next".
 */
export const PausedActionNotice = ({ hasNext }: { readonly hasNext: boolean }) => (
  <div className={styles['paused']} data-unspoken>
    <span data-spoken="once">
      <b>Paused.</b> Press {hasNext ? 'Next or Play' : 'Play'} to see what follows.
    </span>
  </div>
);
