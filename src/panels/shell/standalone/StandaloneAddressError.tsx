import type { LinkProblem } from '../../../scenario/links/link-problem.ts';
import { standalone } from '../../../standalone/page.ts';
import styles from '../errors/Failure.module.css';

/** Explains why an exported file cannot open an address, and leads back to its story. */
export const StandaloneAddressError = ({ problem }: { readonly problem: LinkProblem }) => (
  <main className={styles['page']}>
    <h1 className={styles['title']}>This link cannot be opened</h1>
    <p>{problem.sentence}</p>
    <p>
      This file has only the protocols that it was saved with.{' '}
      <a href="#/">Open “{standalone?.title}”</a>
    </p>
  </main>
);
