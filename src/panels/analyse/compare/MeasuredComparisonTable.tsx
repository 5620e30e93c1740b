import { memo, type ReactNode, useDeferredValue } from 'react';
import { compare } from '../../../compare/compare.ts';
import { type ComparisonView, comparisonHash } from '../../../compare/table/address.ts';
import { listShownSources } from '../../../compare/table/claims.ts';
import type { ComparisonSpec, ProtocolComparison } from '../../../compare/table/comparison.ts';
import { legend } from '../../../compare/table/format.ts';
import { registerGlobal } from '../../../runtime/stores.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { sweepsAddress } from '../../../session/routing/page-links.ts';
import { standalone } from '../../../standalone/page.ts';
import { Button } from '../../../ui/Button.tsx';
import { Select } from '../../../ui/Select.tsx';
import { fileNameOf, saveFile } from '../../../ui/save-file.ts';
import { CopyLink } from '../../common/CopyLink.tsx';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { createComparisonOrSweepJob } from '../../common/measuring-job.ts';
import { usePersistentJob } from '../../common/use-job.ts';
import { ComparisonTable } from './ComparisonTable.tsx';
import styles from './MeasuredComparisonTable.module.css';
import { tableFile } from './table-files.ts';

const measuring = registerGlobal(
  createComparisonOrSweepJob<ComparisonSpec, ProtocolComparison>((order, services) =>
    compare(order, services),
  ),
);

interface MeasuredComparisonTableProps {
  readonly shown: ComparisonView;
  readonly isBrief?: boolean;
  /**
   * Called when the user chooses another range of seeds. Without it, the page navigates to the comparison's address
   * with those seeds.
   */
  readonly onSeeds?: ((seeds: ComparisonSpec['seeds']) => void) | undefined;
  /** Extra controls, shown after the heading "Results for". */
  readonly children?: ReactNode;
}

/** Runs the comparison in workers and shows its progress and results. */
export const MeasuredComparisonTable = ({
  children,
  isBrief = false,
  onSeeds,
  shown,
}: MeasuredComparisonTableProps) => {
  const {
    status,
    input,
    progress: comparison = null,
    error,
    cancel,
    restart,
  } = usePersistentJob(measuring, shown.order, { isSearch: true });
  // Renders the table at low priority, because summarising hundreds of runs is slow and the clusters above it must keep
  // playing.
  const deferred = useDeferredValue(comparison);
  const summedUp = useDeferredValue(input) === input ? deferred : null;
  const isRunning = status === 'running';
  return (
    <section className={styles['measured']} aria-label="Results" data-brief={isBrief}>
      <div className={styles['head']}>
        <h2 className={styles['title']}>Results for</h2>
        {children}
        <SeedChoice shown={shown} onSeeds={onSeeds} />
        <Progress comparison={comparison} isRunning={isRunning} />
        {isRunning ? (
          <Button onClick={cancel}>Stop</Button>
        ) : (
          (comparison === null || comparison.done < comparison.total) && (
            <Button onClick={restart}>Measure</Button>
          )
        )}
      </div>
      {error !== undefined && <ErrorMessage role="alert" text={`The runs ended early: ${error}`} />}
      {summedUp !== null && (
        <>
          <ComparisonTable comparison={summedUp} isBrief={isBrief} />
          {!isBrief && <Foot comparison={summedUp} shown={shown} />}
        </>
      )}
    </section>
  );
};

const seedCounts = [20, 50, 200, 1_000] as const;

const SeedChoice = ({
  onSeeds,
  shown,
}: Pick<MeasuredComparisonTableProps, 'onSeeds' | 'shown'>) => {
  const { order } = shown;
  const { first, last } = order.seeds;
  const counts = [...new Set([last - first + 1, ...seedCounts])].sort((one, other) => one - other);
  return (
    <Select
      label="Seeds"
      choices={counts.map((count) => ({
        value: String(count),
        label: `seeds ${first} to ${first + count - 1}`,
      }))}
      value={String(last - first + 1)}
      onChange={(count) => {
        const seeds = { first, last: first + Number(count) - 1 };
        if (onSeeds) onSeeds(seeds);
        else goTo(comparisonHash({ ...shown, order: { ...order, seeds } }));
      }}
    />
  );
};

interface ProgressProps {
  readonly comparison: ProtocolComparison | null;
  readonly isRunning: boolean;
}

const Progress = ({ comparison, isRunning }: ProgressProps) => {
  if (comparison === null) return isRunning ? <p className={styles['soft']}>starting</p> : null;
  const { done, total } = comparison;
  return (
    <p className={styles['soft']}>
      {done < total ? `${done} of ${total} runs` : `${total} runs`}{' '}
      {isRunning && <progress aria-label="Runs completed" max={total} value={done} />}
    </p>
  );
};

const formats = [
  { format: 'csv', name: 'CSV' },
  { format: 'md', name: 'Markdown' },
  { format: 'svg', name: 'SVG' },
] as const;

interface FootProps {
  readonly comparison: ProtocolComparison;
  readonly shown: ComparisonView;
}

const Foot = memo(({ comparison, shown }: FootProps) => {
  const { columns, order, title } = comparison;
  const names = order.contenders.map(({ protocol }) => protocol).join(' ');
  const sources = listShownSources(columns);
  return (
    <footer className={styles['foot']}>
      <div className={styles['save']}>
        <p>Select a value to open its run.</p>
        {formats.map(({ format, name }) => (
          <Button
            key={format}
            tip={`Save the table as ${name}`}
            onClick={() =>
              saveFile(
                `${fileNameOf(`${title} ${names}`)}.${format}`,
                tableFile(comparison, format),
              )
            }
          >
            {name}
          </Button>
        ))}
        {!standalone && (
          <>
            <CopyLink hashNow={() => comparisonHash(shown)} words="Link to this table" />
            <a href={sweepsAddress}>Sweeps</a>
          </>
        )}
      </div>
      <p>{legend}</p>
      {sources.length > 0 && (
        <p>
          Textbook sources:{' '}
          {sources.map(({ place, title: name, url }) => (
            <span key={name}>
              {url === null ? name : <a href={url}>{name}</a>}, {place}.{' '}
            </span>
          ))}
        </p>
      )}
    </footer>
  );
});
