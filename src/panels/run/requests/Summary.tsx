import { useEffect, useState } from 'react';
import { awaitsResults, currentOutcome } from '../../../narration/index.ts';
import { beginningOfEnding, formatRow, omittedFrom } from '../../../narration/results.ts';
import { pageLayout, usePageLayout } from '../../../session/page/layout.ts';
import { useOwnSession, useSession } from '../../../session/store.ts';
import { addressViewer } from '../../../session/text/address-viewer.ts';
import {
  hasHistory,
  historyEntriesOf,
  omitsOlderRows,
  rowsAt,
} from '../../../session/view/request-rows.ts';
import { Button } from '../../../ui/Button.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { Prose } from '../../common/Prose.tsx';
import { useShownRun } from '../../common/use-shown-run.ts';
import { useIsHistoryDocked } from './docked-history.ts';
import { HistoryTable } from './HistoryTable.tsx';
import { useStepThrough } from './StepThrough.tsx';

const Popover = lazyComponent(async () => (await import('../../../ui/Popover.tsx')).Popover);

const close = (): void => pageLayout.setSummaryOpen(false);

/** Offers what a headline leaves out: the ending in full, the history, and the steps to the ending. */
export const Summary = () => {
  const session = useOwnSession();
  const run = useShownRun({ isUrgent: true });
  const isSeeking = useSession(({ pendingSeek }) => pendingSeek !== null);
  const isPresenting = usePageLayout((state) => state.isPresenting);
  const [button, setButton] = useState<HTMLElement | null>(null);
  const anchor = usePageLayout((state) => (state.isSummaryOpen ? button : null));
  useEffect(() => {
    if (anchor === null) return;
    const { opening } = session.store.getState();
    // It closes with its button, unless the link of another run has opened it.
    return () => {
      if (session.store.getState().opening === opening) close();
    };
  }, [anchor, session]);
  const isPlaying = useSession(({ playCaption }) => playCaption !== null);
  const isDocked = useIsHistoryDocked();
  const stepThrough = useStepThrough();
  if (run === null) return null;
  const stop = isSeeking ? null : currentOutcome(run);
  const address = (text: string): string => addressViewer(text, stop, session.store.getState());
  const omitted = stop ? omittedFrom(stop).map(address) : [];
  const spoken = stop ? rowsAt(run, stop) : [];
  if (omitted.length === 0 && !hasHistory(run)) return null;
  const rows =
    anchor?.isConnected && !isSeeking && !awaitsResults(run) ? historyEntriesOf(run) : [];
  const beganAtMicros = stop && beginningOfEnding(run, stop);
  return (
    <>
      <span className="unseen">
        <Prose
          text={
            isPlaying
              ? ''
              : ['', ...omitted, ...(spoken.length > 1 ? spoken.map(formatRow) : [])].join(' ')
          }
        />
      </span>
      <Button
        look="link"
        tip="The whole caption, and what has happened so far"
        data-concealed={isPlaying && isDocked && anchor === null}
        aria-haspopup="dialog"
        data-unspoken
        ref={setButton}
        onClick={() => pageLayout.setSummaryOpen(true)}
      >
        Summary
      </Button>
      <Button
        look="link"
        tip="Go back, and let Next explain each phase"
        data-unspoken
        data-concealed={beganAtMicros === null}
        onClick={() => beganAtMicros !== null && stepThrough(beganAtMicros)}
      >
        Step through
      </Button>
      {anchor?.isConnected && (
        <Popover title="Summary" anchor={anchor} align="end" large={isPresenting} onClose={close}>
          {stop && (omitted.length > 0 || rows.length === 0) && (
            <p data-spoken>
              <Prose text={address(stop.text)} />
            </p>
          )}
          {rows.length > 0 && (
            <HistoryTable
              run={run}
              entries={rows}
              omitsOlder={omitsOlderRows(run, rows)}
              onStepThrough={(atMicros) => {
                close();
                stepThrough(atMicros);
              }}
            />
          )}
        </Popover>
      )}
    </>
  );
};
