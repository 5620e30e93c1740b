import { formatList } from '../../../kit/presentation/words.ts';
import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import {
  describeDifferences,
  describeEvidence,
  systemNotesOf,
} from '../../../scenario/real-system-notes.ts';
import { productSettingsOf } from '../../../scenario/real-system-settings.ts';
import { REAL_SYSTEMS, type RealSystem } from '../../../scenario/real-systems.ts';
import { realSystemAddress } from '../../../session/free-play/preset-address.ts';
import { onPlainClick } from '../../../ui/plain-click.ts';
import entryStyles from './Cards.module.css';
import styles from './RealSystemsTable.module.css';

interface RealSystemsTableProps {
  readonly catalogue: readonly CatalogueProtocol[];
  readonly onFollow: () => void;
}

const Row = ({
  catalogue,
  onFollow,
  system,
}: RealSystemsTableProps & { readonly system: RealSystem }) => {
  const { omits, source, summary, withdrawn } = systemNotesOf(system);
  const twin = REAL_SYSTEMS.find((each) => systemNotesOf(each).sharesRowWith === system.id);
  const names = Object.values(productSettingsOf(system.id)).map(({ name }) => name);
  return (
    <tr>
      <th scope="row">{system.name}</th>
      <td>
        {withdrawn === undefined && (
          <a href={realSystemAddress(system)} onClick={onPlainClick(onFollow)} data-scenario="">
            Run {catalogue.find(({ id }) => id === system.protocol)?.title}
            <span className="unseen"> as a model of {system.name}</span>
          </a>
        )}
        <p>
          {summary} {twin && `The same settings model ${twin.name}, which was not measured.`}
        </p>
        <p>Its settings include {formatList([...new Set(names)])}.</p>
      </td>
      <td data-label={withdrawn ? undefined : 'Left out: '}>
        {withdrawn ?? `${omits} ${describeDifferences(system)}`}
      </td>
      <td>
        <p>{describeEvidence(system)}</p>
        {source.url === undefined ? (
          source.title
        ) : (
          <a href={source.url} target="_blank" rel="noreferrer">
            {source.title}
          </a>
        )}
      </td>
    </tr>
  );
};

/** Real systems, each with a link to its model, the model's limits and a source. */
export const RealSystemsTable = (props: RealSystemsTableProps) => (
  <section className={entryStyles['entry']} aria-label="Real systems">
    <h2 className={entryStyles['title']}>Real systems</h2>
    <p>
      Each link opens free play with settings close to one common configuration. The model shows how
      the system replicates; it does not run the system’s code or use its timeouts. A measured
      system was{' '}
      <a href="#/help/limits/comparison-with-real-clusters" target="_blank" rel="noopener">
        run under the same faults
      </a>{' '}
      as its model. For the others, only the main mechanism was checked, against excerpts of the
      source.
    </p>
    <table className={styles['table']}>
      <thead>
        <tr>
          <th>System</th>
          <th>Protocol and settings</th>
          <th>Left out</th>
          <th>Evidence</th>
        </tr>
      </thead>
      <tbody>
        {REAL_SYSTEMS.filter((system) => !systemNotesOf(system).sharesRowWith).map((system) => (
          <Row key={system.id} system={system} {...props} />
        ))}
      </tbody>
    </table>
  </section>
);
