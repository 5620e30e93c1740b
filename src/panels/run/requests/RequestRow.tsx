import { useEffect, useId, useState } from 'react';
import {
  formatRequestResultRow,
  harmOfClaim,
  type RequestHistoryEntry,
  type RequestResultRow,
} from '../../../narration/results.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { useVerdicts } from '../../../session/verdicts/verdict-store.ts';
import { clusterSummaryOf, colourOfValue } from '../../../session/view/cluster-summary.ts';
import { chipStateOf, formatReply, serverChipStateOf } from '../../../session/view/request-rows.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { Run } from '../../../sim/run/run.ts';
import chips from '../../../ui/CopyChip.module.css';
import { cssColour } from '../../../ui/epoch.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { badResultsOf } from '../../inspect/verdicts/results.ts';
import { ReplayWithoutRuleButton } from '../../inspect/verdicts/Safeguard.tsx';
import { WhyButton } from '../../inspect/verdicts/WhyButton.tsx';
import { valueColoursOf } from '../caption/mention-colours.ts';
import { ExpectedViolationBadge } from './ExpectedViolationBadge.tsx';
import styles from './RecentRequestsPanel.module.css';
import { StepThroughButtonCell } from './StepThrough.tsx';
import { WaitBreakdownButton } from './WaitBreakdownButton.tsx';

/**
 * The most servers that get a column each in the What happened table. A larger cluster has one column with a count,
 * such as "3 of 9".
 */
export const MAX_SERVER_COLUMNS = 7;

const HOLDER_WORDS = {
  held: 'holds it',
  applied: 'has committed or applied it',
  lost: 'had it only in memory',
  none: 'does not hold it',
} as const;

/** The props shared by every kind of row in the What happened table. */
export interface HistoryRowProps<Entry> {
  readonly run: Run;
  readonly entry: Entry;
  readonly servers: readonly NodeId[];
  readonly onStepThrough: (atMicros: Micros) => void;
}

interface CellProps {
  readonly run: Run;
  readonly row: RequestResultRow;
}

/** Returns whether a request produces a value that servers store, so that its row shows which servers have it. */
export const storesDataOnServers = ({ copies, result }: RequestResultRow): boolean =>
  Boolean(result.holders ?? copies[0]);

/** Returns the number of columns that show which servers store a request's value. */
export const serverColumnCountOf = (servers: readonly NodeId[]): number =>
  servers.length > MAX_SERVER_COLUMNS ? 1 : servers.length;

const reveal = (element: HTMLElement | null): void =>
  void element?.scrollIntoView({ block: 'nearest' });

const Explanation = ({ row: { request, text }, run }: CellProps) => {
  const target = badResultsOf(run, useVerdicts()).find((each) => each.request === request.id);
  return (
    <p ref={reveal} data-spoken>
      <span>
        <SentenceWithValues text={text} />
      </span>{' '}
      {target && <WhyButton target={target.result.id} />}
    </p>
  );
};

const Holder = ({ id, row, run }: CellProps & { readonly id: NodeId }) => {
  const state = serverChipStateOf(run, row, id);
  const isDown = run.world.node(id).status === 'down';
  const words = `${HOLDER_WORDS[state ?? 'none']}${isDown ? ', and is down' : ''}`;
  return (
    <td className={styles['holder']}>
      {(row.result.holders || row.result.reply === 'open') && (
        <span
          role="img"
          aria-label={words}
          data-tip={`${id} ${words}`}
          data-state={state ?? 'none'}
          data-down={isDown}
        />
      )}
    </td>
  );
};

/**
 * A row of the What happened table for one request, with its result, its reply and the servers that store its value.
 * Clicking the request expands a full explanation.
 */
export const RequestRow = ({
  entry,
  onStepThrough,
  run,
  servers,
}: HistoryRowProps<RequestHistoryEntry>) => {
  const { beganAtMicros, queued, row } = entry;
  const session = useContextSession();
  const [isOpen, setIsOpen] = useState(false);
  const detailsId = useId();
  const { copies, label, name, result, tone } = row;
  const [copy] = copies;
  const colour = useSession((state) => {
    const summary = clusterSummaryOf(state);
    return cssColour(
      (copy && summary && colourOfValue(summary, copy.label)) ?? 'neutral',
      valueColoursOf(state),
    );
  });
  const isLit = useSession(({ hoveredText }) => copies.some((each) => each.label === hoveredText));
  const [isPointing, point] = useState(false);
  const pointed = isPointing ? copy?.label : undefined;
  // Clear the highlight in the effect's cleanup, because a row that is removed under the pointer gets no `pointerleave`
  // event.
  useEffect(() => {
    if (pointed === undefined) return;
    session.setHoveredText(pointed);
    return () => session.setHoveredText(null);
  }, [session, pointed]);
  const holderColumns = serverColumnCountOf(servers);
  return (
    <>
      <tr
        className={styles['row']}
        data-type="request"
        style={{ color: colour }}
        onPointerEnter={() => point(true)}
        onPointerLeave={() => point(false)}
      >
        <th scope="row" colSpan={storesDataOnServers(row) ? undefined : 1 + holderColumns}>
          <div className={styles['line']}>
            <button
              type="button"
              className={styles['mark']}
              aria-label={`Explain ${name}`}
              aria-description={formatRequestResultRow(row)}
              aria-expanded={isOpen}
              aria-controls={isOpen ? detailsId : undefined}
              onClick={() => setIsOpen(!isOpen)}
              onFocus={() => point(true)}
              onBlur={() => point(false)}
            >
              <span
                className={copy ? chips['chip'] : styles['task']}
                data-state={chipStateOf(row)}
                data-lit={isLit}
              >
                <span translate={copy ? 'no' : undefined}>{name}</span>
              </span>
            </button>
            <span className={styles['words']}>
              <b data-tone={tone}>
                {label}
                {tone === 'bad' && <ExpectedViolationBadge run={run} />}
              </b>{' '}
              <span data-tone={result.reply === 'unknown' ? 'caution' : 'neutral'}>
                <SentenceWithValues text={formatReply(entry)} />
              </span>
            </span>
            {harmOfClaim(row) !== 'damage' && (
              <ReplayWithoutRuleButton actionMicros={beganAtMicros} />
            )}
            <WaitBreakdownButton row={row} />
          </div>
        </th>
        {!storesDataOnServers(row) ? null : servers.length > MAX_SERVER_COLUMNS ? (
          <td className={styles['count']}>
            {result.holders &&
              `${result.holders.running.length + result.holders.crashed.length} of ${servers.length}`}
          </td>
        ) : (
          servers.map((id) => <Holder key={id} id={id} row={row} run={run} />)
        )}
        <StepThroughButtonCell name={name} onClick={() => onStepThrough(beganAtMicros)} />
      </tr>
      {isOpen && (
        <tr id={detailsId} className={styles['details']}>
          <td colSpan={2 + holderColumns}>
            <Explanation row={row} run={run} />
            {queued.length > 0 && (
              <p>
                <SentenceWithValues text={`Queued behind it: ${queued.join(', ')}.`} />
              </p>
            )}
          </td>
        </tr>
      )}
    </>
  );
};
