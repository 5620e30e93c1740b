import { type ReactNode, useState } from 'react';
import { isWaitingForResults } from '../../../narration/index.ts';
import type {
  EventHistoryEntry,
  FoldedRequestsEntry,
  WhatHappenedEntry,
} from '../../../narration/results.ts';
import { furthestReachedMicrosOf } from '../../../session/playback/step-through.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { Run } from '../../../sim/run/run.ts';
import { epochColour } from '../../../ui/epoch.ts';
import { ChevronIcon, CrossIcon } from '../../../ui/icons.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { ReplayWithoutRuleButton } from '../../inspect/verdicts/Safeguard.tsx';
import { ToolIcon } from '../tools/tool-icons.tsx';
import { CrownIcon, NoCrownIcon } from './history-icons.tsx';
import styles from './RecentRequestsPanel.module.css';
import {
  type HistoryRowProps,
  MAX_SERVER_COLUMNS,
  RequestRow,
  serverColumnCountOf,
  storesDataOnServers,
} from './RequestRow.tsx';
import { StepThroughButtonCell } from './StepThrough.tsx';

const ICONS = {
  fault: <ToolIcon name="crash" />,
  repair: <ToolIcon name="restart" />,
  action: <ToolIcon name="event" />,
  election: <CrownIcon />,
  'failed-election': <NoCrownIcon />,
  violation: <CrossIcon />,
};

const EventRow = ({ entry, onStepThrough, servers }: HistoryRowProps<EventHistoryEntry>) => {
  const { beganAtMicros, detail, epoch, title, type } = entry;
  return (
    <tr
      className={styles['row']}
      data-type={type}
      style={epoch === null ? undefined : { color: epochColour(epoch) }}
    >
      <th scope="row" colSpan={1 + serverColumnCountOf(servers)}>
        <div className={styles['line']}>
          <span className={styles['mark']}>{ICONS[type]}</span>
          <span className={styles['words']}>
            <b>{title}</b>
            {detail && ': '}
            <span>
              <SentenceWithValues text={detail} />
            </span>
          </span>
          {type !== 'election' && type !== 'failed-election' && type !== 'violation' && (
            <ReplayWithoutRuleButton actionMicros={beganAtMicros} />
          )}
        </div>
      </th>
      <StepThroughButtonCell name={title} onClick={() => onStepThrough(beganAtMicros)} />
    </tr>
  );
};

const FoldRow = ({ entry, ...shared }: HistoryRowProps<FoldedRequestsEntry>) => {
  const [isOpen, setIsOpen] = useState(false);
  const { beganAtMicros, entries, text, tone } = entry;
  return (
    <>
      <tr className={styles['row']} data-type="fold">
        <th scope="row" colSpan={1 + serverColumnCountOf(shared.servers)}>
          <button
            type="button"
            className={styles['line']}
            aria-expanded={isOpen}
            onClick={() => setIsOpen(!isOpen)}
          >
            <span className={styles['mark']}>
              <ChevronIcon />
            </span>
            <span className={styles['words']} data-tone={tone}>
              <SentenceWithValues text={text} />
            </span>
          </button>
        </th>
        <StepThroughButtonCell name={text} onClick={() => shared.onStepThrough(beganAtMicros)} />
      </tr>
      {isOpen && entries.map((each) => <RequestRow key={each.event} entry={each} {...shared} />)}
    </>
  );
};

const Row = ({ entry, ...shared }: HistoryRowProps<WhatHappenedEntry>) => {
  if (entry.type === 'request') return <RequestRow entry={entry} {...shared} />;
  if (entry.type === 'fold') return <FoldRow entry={entry} {...shared} />;
  return <EventRow entry={entry} {...shared} />;
};

const showsHolders = (entry: WhatHappenedEntry): boolean =>
  entry.type === 'fold'
    ? entry.entries.some(showsHolders)
    : entry.type === 'request' && storesDataOnServers(entry.row);

interface WhatHappenedTableProps {
  readonly run: Run;
  readonly entries: readonly WhatHappenedEntry[];
  readonly onStepThrough: (atMicros: Micros) => void;
  /** Whether the run has older rows that cannot be listed. */
  readonly omitsOlder: boolean;
  /** Content to render after the "What happened" heading. */
  readonly children?: ReactNode;
}

/**
 * The What happened table. It lists requests with their results and the servers that store each value, interleaved with
 * faults, repairs and elections.
 */
export const WhatHappenedTable = ({
  children,
  entries,
  omitsOlder,
  onStepThrough,
  run,
}: WhatHappenedTableProps) => {
  const { world } = run;
  const servers = entries.some(showsHolders)
    ? world.nodeIds.filter((id) => isServerId(id) && world.node(id).status !== 'removed')
    : [];
  const latestMicros = furthestReachedMicrosOf(run);
  return (
    <table className={styles['table']} aria-label="What happened">
      <thead>
        <tr>
          <th scope="col">
            <b>What happened</b> {children}
          </th>
          {servers.length > MAX_SERVER_COLUMNS ? (
            <th scope="col" className={styles['holder']}>
              Held by
            </th>
          ) : (
            servers.map((id) => (
              <th
                key={id}
                scope="col"
                className={styles['holder']}
                data-down={world.node(id).status === 'down'}
                translate="no"
              >
                {id}
              </th>
            ))
          )}
          <td className={styles['step']} />
        </tr>
      </thead>
      <tbody>
        {omitsOlder && (
          <tr className={styles['omission']}>
            <td colSpan={2 + serverColumnCountOf(servers)}>
              {isWaitingForResults(run)
                ? 'Checking the earlier requests…'
                : 'Older rows are left out. Rewind to see them.'}
            </td>
          </tr>
        )}
        {entries.map((entry) => (
          <Row
            key={`${entry.type} ${entry.event}`}
            entry={entry}
            run={run}
            servers={servers}
            onStepThrough={onStepThrough}
          />
        ))}
      </tbody>
      {latestMicros !== null && (
        <tfoot>
          <tr>
            <td colSpan={2 + serverColumnCountOf(servers)}>
              <span>More actions follow.</span>{' '}
              <button
                type="button"
                className={styles['link']}
                onClick={() => onStepThrough(latestMicros)}
              >
                Go to the latest
              </button>
            </td>
          </tr>
        </tfoot>
      )}
    </table>
  );
};
