import { useEffect } from 'react';
import { standalone } from '../../../standalone/page.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './Failure.module.css';

const reload = (): void => location.reload();

/** Shown instead of a blank page after an uncaught rendering error. Navigating to another address reloads the page. */
export const PageErrorFallback = ({ message }: { readonly message: string }) => {
  useEffect(() => {
    window.addEventListener('hashchange', reload);
    return () => window.removeEventListener('hashchange', reload);
  }, []);
  return (
    <main className={styles['page']}>
      <h1 className={styles['title']}>Quorate encountered an error</h1>
      <p>This is a bug in Quorate: {message}</p>
      <p>
        The address still holds your run. Reload to continue it, or{' '}
        <a href={standalone ? location.pathname : './'}>start again</a>.
      </p>
      <Button variant="accent" onClick={reload}>
        Reload
      </Button>
    </main>
  );
};

interface PartFailureProps {
  /** What failed, as the start of a sentence: `The inspector`. */
  readonly part: string;
  readonly message: string;
  readonly onRetry: () => void;
}

/** Replaces a panel that failed to render, while the rest of the page keeps working. */
export const PanelErrorFallback = ({ part, message, onRetry }: PartFailureProps) => (
  <div className={styles['part']}>
    <p>
      {part} cannot be shown: {message}
    </p>
    <Button onClick={onRetry}>Retry</Button>
  </div>
);
