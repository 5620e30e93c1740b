import { useState } from 'react';
import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import { listEntries } from '../../../scenario/glossary-entries.ts';
import { plainPaths } from '../../../scenario/links/plain-paths.ts';
import { Select } from '../../../ui/Select.tsx';
import { StaticPageLink } from '../../common/StaticPageLink.tsx';
import { TermList } from '../glossary/TermList.tsx';
import styles from './Cards.module.css';

const ALL = ':all';
const GENERAL = ':general';

interface GlossaryPaneProps {
  readonly catalogue: readonly CatalogueProtocol[];
  readonly onFollow: () => void;
}

/** The glossary in alphabetical order, with a filter by protocol. */
export const GlossaryPane = ({ catalogue, onFollow }: GlossaryPaneProps) => {
  const [scope, setScope] = useState(ALL);
  const choices = [
    { value: ALL, label: 'All terms' },
    { value: GENERAL, label: 'General terms' },
    ...catalogue
      .filter(({ glossary }) => glossary)
      .map(({ id, title }) => ({ value: id, label: title })),
  ];
  const entries = listEntries(catalogue)
    .filter(({ protocol }) => scope === ALL || scope === (protocol?.id ?? GENERAL))
    .sort((a, b) => a.term.localeCompare(b.term, 'en'));
  return (
    <section className={styles['entry']} aria-label="Glossary">
      <h3 className={styles['title']}>Glossary</h3>
      <Select label="Show" value={scope} choices={choices} onChange={setScope} />
      <StaticPageLink path={plainPaths.glossary()}>Read as a plain page</StaticPageLink>
      <TermList entries={entries} onFollow={onFollow} />
    </section>
  );
};
