import { useState } from 'react';
import { currentOutcome } from '../../../narration/index.ts';
import { formatRow, omittedFrom } from '../../../narration/results.ts';
import { usePageLayout } from '../../../session/page/layout.ts';
import { useSession } from '../../../session/store.ts';
import { requestRowsOf, rowsAt } from '../../../session/view/request-rows.ts';
import { Button } from '../../../ui/Button.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { useShownRun } from '../../common/use-shown-run.ts';
import { RequestTable } from './RequestTable.tsx';

const Popover = lazyComponent(async () => (await import('../../../ui/Popover.tsx')).Popover);

/** Offers what a headline leaves out: the ending in full, and every recent request. A screen reader hears both. */
export const Summary = () => {
  const run = useShownRun({ isUrgent: true });
  const isSeeking = useSession(({ pendingSeek }) => pendingSeek !== null);
  const isPresenting = usePageLayout((state) => state.isPresenting);
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  if (run === null) return null;
  const stop = isSeeking ? null : currentOutcome(run);
  const omitted = stop ? omittedFrom(stop) : [];
  const spoken = stop ? rowsAt(run, stop) : [];
  const hasRequests = run.interventions.some(
    ({ entry, index }) => index < run.eventCount && entry.intervention.kind === 'operation',
  );
  if (omitted.length === 0 && !hasRequests) return null;
  const rows = anchor?.isConnected && !isSeeking ? requestRowsOf(run) : [];
  return (
    <>
      <span className="unseen">
        {['', ...omitted, ...(spoken.length > 1 ? spoken.map(formatRow) : [])].join(' ')}
      </span>
      <Button
        look="link"
        tip="The whole caption, and the results of the latest requests"
        aria-haspopup="dialog"
        data-unspoken
        onClick={({ currentTarget }) => setAnchor(currentTarget)}
      >
        Summary
      </Button>
      {anchor?.isConnected && (
        <Popover
          title="Summary"
          anchor={anchor}
          align="end"
          large={isPresenting}
          onClose={() => setAnchor(null)}
        >
          {stop && (omitted.length > 0 || rows.length === 0) && <p data-spoken>{stop.text}</p>}
          {rows.length > 0 && <RequestTable run={run} rows={rows} />}
        </Popover>
      )}
    </>
  );
};
