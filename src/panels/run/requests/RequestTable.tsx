import { useEffect, useId, useState } from 'react';
import { formatRow, type RequestRow } from '../../../narration/results.ts';
import { useOwnSession, useSession } from '../../../session/store.ts';
import { useVerdicts } from '../../../session/verdicts/verdict-store.ts';
import { clusterSummaryOf, colourOfValue } from '../../../session/view/cluster-summary.ts';
import { chipStateOf, holderStateOf } from '../../../session/view/request-rows.ts';
import { isServerId, type NodeId } from '../../../sim/data/identifiers.ts';
import type { Run } from '../../../sim/run/run.ts';
import chips from '../../../ui/CopyChip.module.css';
import { cssColour } from '../../../ui/epoch.ts';
import { resultsOf } from '../../inspect/verdicts/results.ts';
import { WhyButton } from '../../inspect/verdicts/WhyButton.tsx';
import { paletteOf } from '../caption/mention-colours.ts';
import styles from './Requests.module.css';

/** A larger cluster has a count in place of a column for each server. */
const MAX_COLUMNS = 7;
const WORD_COLUMNS = 3;

const HOLDER_WORDS = {
  held: 'holds it',
  applied: 'has committed or applied it',
  lost: 'had it only in memory',
  none: 'does not hold it',
} as const;

interface RowProps {
  readonly run: Run;
  readonly row: RequestRow;
}

const isWrite = ({ copies, result }: RequestRow): boolean => Boolean(result.holders ?? copies[0]);

const reveal = (element: HTMLElement | null): void =>
  void element?.scrollIntoView({ block: 'nearest' });

const Explanation = ({ row: { request, text }, run }: RowProps) => {
  const target = resultsOf(run, useVerdicts()).find((each) => each.request === request.id);
  return (
    <p ref={reveal} data-spoken>
      {text} {target && <WhyButton target={target.result.id} />}
    </p>
  );
};

const Holder = ({ id, row, run }: RowProps & { readonly id: NodeId }) => {
  const state = holderStateOf(run, row, id);
  const isDown = run.world.node(id).status === 'down';
  const words = `${HOLDER_WORDS[state ?? 'none']}${isDown ? ', and is down' : ''}`;
  return (
    <td className={styles['holder']}>
      {row.result.holders && (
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

const Row = ({ row, run, servers }: RowProps & { readonly servers: readonly NodeId[] }) => {
  const session = useOwnSession();
  const [isOpen, setIsOpen] = useState(false);
  const detailsId = useId();
  const { copies, label, name, reply, result, tone } = row;
  const [copy] = copies;
  const colour = useSession((state) => {
    const summary = clusterSummaryOf(state);
    return cssColour(
      (copy && summary && colourOfValue(summary, copy.label)) ?? 'neutral',
      paletteOf(state),
    );
  });
  const isLit = useSession(({ hoveredText }) => copies.some((each) => each.label === hoveredText));
  const [isPointing, point] = useState(false);
  const pointed = isPointing ? copy?.label : undefined;
  // A row that disappears gets no leave event.
  useEffect(() => {
    if (pointed === undefined) return;
    session.setHoveredText(pointed);
    return () => session.setHoveredText(null);
  }, [session, pointed]);
  const isCounted = servers.length > MAX_COLUMNS;
  const holderColumns = isCounted ? 1 : servers.length;
  return (
    <>
      <tr
        className={styles['row']}
        style={{ color: colour }}
        onPointerEnter={() => point(true)}
        onPointerLeave={() => point(false)}
      >
        <th scope="row">
          <button
            type="button"
            aria-label={`Explain ${name}`}
            aria-description={formatRow(row)}
            aria-expanded={isOpen}
            aria-controls={isOpen ? detailsId : undefined}
            onClick={() => setIsOpen(!isOpen)}
            onFocus={() => point(true)}
            onBlur={() => point(false)}
          >
            <span
              className={copy ? chips['chip'] : styles['words']}
              data-state={chipStateOf(row)}
              data-lit={isLit}
            >
              <span>{name}</span>
            </span>
          </button>
        </th>
        <td className={styles['result']} data-tone={tone}>
          {label}
        </td>
        <td
          className={styles['reply']}
          colSpan={isWrite(row) ? undefined : 1 + holderColumns}
          data-tone={result.reply === 'unknown' ? 'caution' : 'neutral'}
        >
          {reply}
        </td>
        {!isWrite(row) ? null : isCounted ? (
          <td className={styles['reply']}>
            {result.holders &&
              `${result.holders.running.length + result.holders.crashed.length} of ${servers.length}`}
          </td>
        ) : (
          servers.map((id) => <Holder key={id} id={id} row={row} run={run} />)
        )}
      </tr>
      {isOpen && (
        <tr id={detailsId} className={styles['details']}>
          <td colSpan={WORD_COLUMNS + holderColumns}>
            <Explanation row={row} run={run} />
          </td>
        </tr>
      )}
    </>
  );
};

/** A row for each request: its result, its reply and the servers that hold it. A row opens its full sentence. */
export const RequestTable = ({
  rows,
  run,
}: {
  readonly run: Run;
  readonly rows: readonly RequestRow[];
}) => {
  const { world } = run;
  const servers = rows.some(isWrite)
    ? world.nodeIds.filter((id) => isServerId(id) && world.node(id).status !== 'removed')
    : [];
  return (
    <table className={styles['table']} aria-label="Requests">
      <thead>
        <tr>
          <th scope="col">Request</th>
          <th scope="col">Result</th>
          <th scope="col">Reply</th>
          {servers.length > MAX_COLUMNS ? (
            <th scope="col">Held by</th>
          ) : (
            servers.map((id) => (
              <th
                key={id}
                scope="col"
                className={styles['holder']}
                data-down={world.node(id).status === 'down'}
              >
                {id}
              </th>
            ))
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <Row key={row.request.id} row={row} run={run} servers={servers} />
        ))}
      </tbody>
    </table>
  );
};
