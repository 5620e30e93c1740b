import { useEffect, useState } from 'react';
import { currentCaptionStop, isWaitingForResults } from '../../../narration/index.ts';
import { sentencesOmittedFromHeadline } from '../../../narration/results.ts';
import { pageLayoutActions, usePageLayout } from '../../../session/page/layout.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { rewordCaptionForViewer } from '../../../session/text/address-viewer.ts';
import {
  hasUserActionsSoFar,
  historyEntriesOf,
  omitsOlderRows,
  sentencesSpokenAfterHeadline,
} from '../../../session/view/request-rows.ts';
import { Button } from '../../../ui/Button.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { useShownRun } from '../../common/use-shown-run.ts';
import styles from './RecentRequestsPanel.module.css';
import { useStepThrough } from './StepThrough.tsx';
import { WhatHappenedTable } from './WhatHappenedTable.tsx';

const Popover = lazyComponent(async () => (await import('../../../ui/Popover.tsx')).Popover);

const close = (): void => pageLayoutActions.setSummaryOpen(false);

/** The Summary button, which opens a popover with the full caption and the run's history. */
export const EndingSummaryButton = ({
  className = '',
}: {
  readonly className?: string | undefined;
}) => (
  <Button
    variant="link"
    className={className}
    tip="The whole caption, and what has happened so far"
    aria-haspopup="dialog"
    data-unspoken
    onClick={() => pageLayoutActions.setSummaryOpen(true)}
  >
    Summary
  </Button>
);

/**
 * Provides the details that the short caption omits. Screen readers get them as hidden text, and the Summary popover
 * shows the full caption and the history of requests and actions.
 */
export const EndingSummary = ({ hasButton }: { readonly hasButton: boolean }) => {
  const session = useContextSession();
  const run = useShownRun();
  const isSeeking = useSession(({ pendingSeek }) => pendingSeek !== null);
  const [marker, setMarker] = useState<HTMLElement | null>(null);
  const anchor = usePageLayout((state) => (state.isSummaryOpen ? marker : null));
  useEffect(() => {
    if (anchor === null) return;
    const { loadCount } = session.store.getState();
    // Close the popover when this component unmounts, unless another run has been loaded since, whose link may have
    // asked for the popover to be open.
    return () => {
      if (session.store.getState().loadCount === loadCount) close();
    };
  }, [anchor, session]);
  const isPlaying = useSession(({ playCaption }) => playCaption !== null);
  const stepThrough = useStepThrough();
  if (run === null) return null;
  const stop = isSeeking ? null : currentCaptionStop(run);
  const address = (text: string): string =>
    rewordCaptionForViewer(text, stop, session.store.getState());
  const omitted = stop ? sentencesOmittedFromHeadline(stop) : [];
  const spoken = stop && !isPlaying ? sentencesSpokenAfterHeadline(run, stop).map(address) : [];
  if (omitted.length === 0 && !hasUserActionsSoFar(run)) return null;
  const rows =
    anchor?.isConnected && !isSeeking && !isWaitingForResults(run) ? historyEntriesOf(run) : [];
  return (
    <>
      <span className="unseen">
        <SentenceWithValues text={['', ...spoken].join(' ')} />
      </span>
      {hasButton && <EndingSummaryButton />}
      <span ref={setMarker} />
      {anchor?.isConnected && (
        <Popover title="Summary" anchor={anchor} align="end" large onClose={close}>
          {stop && (omitted.length > 0 || rows.length === 0) && (
            <p data-spoken>
              <SentenceWithValues text={address(stop.text)} />
            </p>
          )}
          {rows.length > 0 && (
            <div className={styles['summarised']}>
              <WhatHappenedTable
                run={run}
                entries={rows}
                omitsOlder={omitsOlderRows(run, rows)}
                onStepThrough={(atMicros) => {
                  close();
                  stepThrough(atMicros);
                }}
              />
            </div>
          )}
        </Popover>
      )}
    </>
  );
};
