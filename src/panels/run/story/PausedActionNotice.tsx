import styles from './StoryBand.module.css';

/** Says why an action has had no effect yet. It names Next only while the main button does. */
export const PausedActionNotice = ({ hasNext }: { readonly hasNext: boolean }) => (
  <div className={styles['paused']} data-unspoken>
    <span data-spoken="once">
      <b>Paused.</b> Press {hasNext ? 'Next or Play' : 'Play'} to see what follows.
    </span>
  </div>
);
