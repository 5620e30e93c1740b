import { formatCount, formatInteger } from '../../../../kit/presentation/words.ts';
import { wordsOf } from '../../../../session/text/format.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { useIntervalSummaries } from '../../../common/use-history.ts';
import { AvailabilityReport } from '../../availability/AvailabilityReport.tsx';
import { InspectorSection } from '../InspectorSection.tsx';
import { HeldMessages } from '../messages/HeldMessages.tsx';
import { NameValueList } from '../server/NameValueList.tsx';
import { TimerWarnings } from '../server/TimerWarnings.tsx';
import styles from './ClusterStatisticsOverview.module.css';
import { OperationCosts } from './OperationCosts.tsx';
import { ProtocolMetrics } from './ProtocolMetrics.tsx';

/** The cluster's costs, downtime and message counts. */
export const ClusterStatisticsOverview = ({ run }: { readonly run: Run }) => {
  const summaries = useIntervalSummaries(run);
  const { world, eventCount } = run;
  const nodes = world.nodeIds
    .map((id) => world.node(id))
    .filter(({ status }) => status !== 'removed');
  const servers = nodes.filter(({ kind }) => kind === 'server');
  const clients = nodes.filter(({ kind }) => kind === 'client');
  const counts = summaries.messageCounts(eventCount);
  const all = counts.reduce((sum, { count }) => sum + count, 0);
  return (
    <div className={styles['overview']}>
      <p
        className={styles['size']}
      >{`${formatCount(servers.length, 'server')}, ${formatCount(clients.length, 'client')}`}</p>
      <TimerWarnings run={run} nodes={servers} />
      <HeldMessages run={run} />
      <OperationCosts run={run} />
      <ProtocolMetrics run={run} />
      {clients.length > 0 && (
        <InspectorSection title="Downtime">
          <AvailabilityReport run={run} />
        </InspectorSection>
      )}
      <InspectorSection title="Messages sent" aside={formatInteger(all)}>
        <NameValueList
          facts={counts.map(({ kind, count }) => ({
            name: wordsOf(kind),
            value: formatInteger(count),
          }))}
        />
      </InspectorSection>
    </div>
  );
};
