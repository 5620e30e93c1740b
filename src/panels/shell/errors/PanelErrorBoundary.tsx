import { type ReactNode, useEffect } from 'react';
import { RenderAfterStagePaint } from '../../../session/paint/RenderAfterStagePaint.tsx';
import { useContextSession } from '../../../session/store.ts';
import { ErrorBoundary } from '../../common/ErrorBoundary.tsx';
import { PanelErrorFallback } from './Failure.tsx';

interface PanelErrorBoundaryProps {
  /** The name used in error messages: `The inspector`. */
  readonly name: string;
  /**
   * True to render the children without `RenderAfterStagePaint`, which delays a panel's update after an action until the stage has
   * drawn. Used for the stage itself, and for children that schedule their own updates.
   */
  readonly isUrgent?: boolean;
  readonly children: ReactNode;
}

/**
 * Calls `retry` whenever the run advances or another run opens. It is mounted only in a panel that has failed, so that
 * events do not re-render every boundary.
 */
const RetryOnMove = ({ retry }: { readonly retry: () => void }) => {
  const { store } = useContextSession();
  useEffect(
    () =>
      store.subscribe(({ loadCount, revision }, before) => {
        if (revision !== before.revision || loadCount !== before.loadCount) retry();
      }),
    [store, retry],
  );
  return null;
};

/** An error boundary for one panel. It retries when the displayed moment changes. */
export const PanelErrorBoundary = ({
  name,
  isUrgent = false,
  children,
}: PanelErrorBoundaryProps) => (
  <ErrorBoundary
    instead={(message, retry) => (
      <>
        <PanelErrorFallback part={name} message={message} onRetry={retry} />
        <RetryOnMove retry={retry} />
      </>
    )}
  >
    {isUrgent ? children : <RenderAfterStagePaint>{children}</RenderAfterStagePaint>}
  </ErrorBoundary>
);
