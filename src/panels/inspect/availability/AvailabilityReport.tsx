import { formatCount } from '../../../kit/presentation/words.ts';
import { type Downtime, downtimeOf } from '../../../session/history/downtime.ts';
import { pageSession } from '../../../session/store.ts';
import { formatDuration, formatTime, secondsText } from '../../../session/text/format.ts';
import { replicaHistoryOf } from '../../../session/verdicts/replicas-of.ts';
import { underRules } from '../../../sim/protocol/under-rules.ts';
import type { Run } from '../../../sim/run/run.ts';
import { statesOfRunningServers } from '../../common/running-states.ts';
import { useIntervalSummaries, useRunIndexes } from '../../common/use-history.ts';
import styles from './AvailabilityReport.module.css';
import { type PartitionPeriod, partitionPeriods } from './service.ts';

/** The maximum number of partition periods listed, latest first. */
const MAX_SPELLS = 6;

/** Shows client downtime and the availability of each side of a partition. */
export const AvailabilityReport = ({ run }: { readonly run: Run }) => {
  const summaries = useIntervalSummaries(run);
  useRunIndexes(run);
  const spells = partitionPeriods(
    underRules(run.protocol, run.scenario, [], run.nowMicros),
    replicaHistoryOf(run).partitions,
    run.operations,
    run.eventCount,
    (servers) => statesOfRunningServers(run.world, servers),
  );
  return (
    <div className={styles['availability']}>
      {summaries.eventCount >= run.eventCount ? (
        <ServiceTable service={downtimeOf(summaries.service, run.eventCount, run.nowMicros)} />
      ) : (
        <p className={styles['note']}>Reading the run…</p>
      )}
      {spells.length > 0 && (
        <>
          <h4 className={styles['heading']}>Availability by partition</h4>
          <ol className={styles['spells']}>
            {spells
              .slice(-MAX_SPELLS)
              .reverse()
              .map((spell) => (
                <Spell key={spell.fromMicros} spell={spell} />
              ))}
          </ol>
        </>
      )}
    </div>
  );
};

const ServiceTable = ({ service: { reads, writes } }: { readonly service: Downtime }) => {
  const names = [...new Set([...reads.clients, ...writes.clients].map(({ client }) => client))];
  if (names.length === 0)
    return <p className={styles['note']}>No client has sent a request yet.</p>;
  const microsOf = (part: Downtime['reads'], name: string): number =>
    part.clients.find(({ client }) => client === name)?.micros ?? 0;
  const rows = [
    ...names.sort().map((name) => ({
      name,
      reads: microsOf(reads, name),
      writes: microsOf(writes, name),
    })),
    { name: 'any client', reads: reads.someMicros, writes: writes.someMicros },
    { name: 'all clients', reads: reads.allMicros, writes: writes.allMicros },
  ];
  return (
    <table className={styles['table']}>
      <thead>
        <tr>
          <th scope="col">
            <span className="unseen">Client</span>
          </th>
          <th scope="col">reads</th>
          <th scope="col">writes</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.name}>
            <th scope="row">{row.name}</th>
            <Span micros={row.reads} />
            <Span micros={row.writes} />
          </tr>
        ))}
      </tbody>
    </table>
  );
};

const Span = ({ micros }: { readonly micros: number }) => (
  <td className={micros > 0 ? styles['without'] : styles['none']}>
    {micros > 0 ? formatDuration(micros) : 'none'}
  </td>
);

const Spell = ({
  spell: { fromMicros, untilMicros, sides },
}: {
  readonly spell: PartitionPeriod;
}) => (
  <li>
    <button
      type="button"
      className={styles['when']}
      onClick={() => {
        pageSession.pause();
        pageSession.seekTo(fromMicros);
      }}
    >
      {untilMicros === null
        ? `since ${formatTime(fromMicros)}`
        : `${secondsText(fromMicros)} to ${formatTime(untilMicros)}`}
    </button>
    <ul>
      {sides.map(({ servers, text, able, reads, writes }) => (
        <li key={servers.join(' ')}>
          <b>{servers.join(' ')}</b>{' '}
          <span className={styles[able === 'partly' ? able : able ? 'able' : 'unable']}>
            {text}
          </span>{' '}
          <span className={styles['did']}>
            answered {formatCount(reads, 'read')}, {formatCount(writes, 'write')}
          </span>
        </li>
      ))}
    </ul>
  </li>
);
