import { Fragment, useMemo } from 'react';
import type { Listing } from '../../../kit/algorithm/listing.ts';
import type { Chart, RunningChart } from '../../../kit/statechart/load-charts.ts';
import { useOwnSession, useSession } from '../../../session/store.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { lineOfStep } from './edge-line.ts';
import { describeStep, lastStepOf } from './running-machine.ts';
import styles from './States.module.css';
import { openerOf } from './use-listing.ts';

interface ChartFooterProps {
  readonly run: Run;
  readonly chart: Chart;
  readonly listing: Listing;
}

const Step = ({
  run,
  chart,
  listing,
  record,
}: ChartFooterProps & { readonly chart: RunningChart; readonly record: EventRecord }) => {
  const { heading, rows } = useMemo(() => describeStep(run, chart, record), [run, chart, record]);
  const open = openerOf(lineOfStep(listing, record));
  return (
    <>
      <p>
        <b>{heading}</b>
        {open && (
          <Button look="link" onClick={open}>
            Show pseudocode
          </Button>
        )}
      </p>
      <dl>
        {rows.map(([term, text]) => (
          <Fragment key={term}>
            <dt>{term}</dt>
            <dd>{text}</dd>
          </Fragment>
        ))}
      </dl>
    </>
  );
};

/** Says whether a chart runs or only observes. Under one that runs, it shows the selected server's last step. */
export const ChartFooter = ({
  run,
  chart,
  charts,
  listing,
}: ChartFooterProps & { readonly charts: readonly Chart[] }) => {
  const { store } = useOwnSession();
  const running = charts.findIndex((each) => !('read' in each));
  const server = useSession(({ selection }) =>
    selection?.kind === 'node' && isServerId(selection.id) ? selection.id : null,
  );
  if ('read' in chart)
    return (
      <p className={styles['footer']}>
        This chart only observes: no server runs it.{' '}
        {running >= 0 && (
          <Button look="link" onClick={() => store.setState({ chart: `${running}` })}>
            Show Server
          </Button>
        )}
      </p>
    );
  if (server === null)
    return (
      <p className={styles['footer']}>
        {chart.kind === 'handlers'
          ? 'This machine wraps the handlers.'
          : 'Each server runs this machine.'}{' '}
        <span>Select a token for its last step.</span>
      </p>
    );
  const record = lastStepOf(run, server);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <div className={styles['step']} role="group" aria-label={`Last step of ${server}`} tabIndex={0}>
      {record ? (
        <Step run={run} chart={chart} listing={listing} record={record} />
      ) : (
        <p>{server} has handled no event recently.</p>
      )}
    </div>
  );
};
