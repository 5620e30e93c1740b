import { sheets } from 'virtual:sheets';
import { rivalsAddress } from '../../../course/sheets/address.ts';
import { layOutRivals } from '../../../course/sheets/lay-out-rivals.ts';
import { RIVALS } from '../../../course/sheets/rivals.ts';
import { useSession } from '../../../session/store.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './ProtocolComparisonTables.module.css';
import { RevisionSheetTable } from './RevisionSheetTable.tsx';

/** The table of rivals that the address names, below links to the others. */
export const ProtocolComparisonTables = () => {
  const section = useSession(({ route }) => (route.kind === 'library' ? route.section : null));
  const shown = RIVALS.find(({ id }) => id === section) ?? RIVALS[0];
  return (
    <div className={styles['page']}>
      <style>{'@page { size: landscape }'}</style>
      <nav aria-label="Problems">
        {RIVALS.map(({ id, title }) => (
          <a key={id} href={rivalsAddress(id)} aria-current={id === shown.id ? 'page' : undefined}>
            {title}
          </a>
        ))}
      </nav>
      <section data-document>
        <div className={styles['heading']}>
          <h2>{shown.title}</h2>
          <Button onClick={() => print()}>Print</Button>
          <p>{shown.notation}</p>
        </div>
        <RevisionSheetTable key={shown.id} title={shown.title} grid={layOutRivals(shown, sheets)} />
      </section>
    </div>
  );
};
