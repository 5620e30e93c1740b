import { Fragment, useCallback, useMemo } from 'react';
import type { Listing } from '../../../kit/algorithm/listing.ts';
import type { Chart, RunningChart } from '../../../kit/statechart/load-charts.ts';
import type { VariableReader } from '../../../narration/variables.ts';
import { narrateStep } from '../../../session/inspector/describe-step.ts';
import { isCrash } from '../../../session/inspector/notable-steps.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { loadVariableReader } from '../../../session/variables/load-reader.ts';
import { selectedServerOf } from '../../../session/view/selection.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { useAsync } from '../../common/use-async.ts';
import { useShownStep } from '../../common/use-shown-step.ts';
import { pseudocodeLineOfStep } from './edge-line.ts';
import { describeTransition } from './running-machine.ts';
import styles from './States.module.css';
import { showLineActionOf } from './use-pseudocode-listing.ts';

interface StatechartFooterProps {
  readonly run: Run;
  readonly chart: Chart;
  readonly listing: Listing;
}

interface StepProps extends StatechartFooterProps {
  readonly chart: RunningChart;
  readonly reader: VariableReader;
  readonly record: EventRecord;
}

/**
 * Describes a step with the same sentence as the server's panel. Used for a crash, and for a machine written in the
 * page, whose guards are already shown beside its code.
 */
const Sentence = ({ reader, record }: StepProps) => (
  <div>
    <SentenceWithValues text={useMemo(() => narrateStep(reader, record), [reader, record])} />
  </div>
);

const Transition = ({ run, chart, listing, record }: StepProps) => {
  const { heading, rows } = useMemo(
    () => describeTransition(run, chart, record),
    [run, chart, record],
  );
  const open = showLineActionOf(pseudocodeLineOfStep(listing, record));
  return (
    <>
      <p>
        <b>{heading}</b>
        {open && (
          <Button variant="link" onClick={open}>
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

/** Describes the selected server's last step, which is the same step that the server's panel shows. */
const LastStep = ({
  server,
  ...props
}: Omit<StepProps, 'reader' | 'record'> & { readonly server: NodeId }) => {
  const { run } = props;
  const { protocol } = run;
  const { value: reader = null } = useAsync(
    useCallback(() => loadVariableReader(protocol), [protocol]),
  );
  const record = useShownStep(run, reader, server);
  const Step = protocol.code || (record && isCrash(record)) ? Sentence : Transition;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <div className={styles['step']} role="group" aria-label={`Last step of ${server}`} tabIndex={0}>
      {reader && record && <Step {...props} reader={reader} record={record} />}
      {reader && !record && <p>{server} has handled no event recently.</p>}
    </div>
  );
};

/**
 * The footer of the States tab. It says whether the servers run this chart or the chart only observes them. For a chart
 * that they run, it shows the selected server's last step.
 */
export const StatechartFooter = ({
  run,
  chart,
  charts,
  listing,
}: StatechartFooterProps & { readonly charts: readonly Chart[] }) => {
  const { store } = useContextSession();
  const running = charts.findIndex((each) => !('read' in each));
  const server = useSession(selectedServerOf);
  if ('read' in chart)
    return (
      <p className={styles['footer']}>
        This chart only observes: no server runs it.{' '}
        {running >= 0 && (
          <Button variant="link" onClick={() => store.setState({ chart: `${running}` })}>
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
  return <LastStep run={run} chart={chart} listing={listing} server={server} />;
};
