import { layOutSheet } from '../../../course/sheets/sheet.ts';
import { libraryAddress } from '../../../session/routing/page-links.ts';
import { onPlainClick } from '../../../ui/plain-click.ts';
import { RevisionSheetTable } from '../sheet/RevisionSheetTable.tsx';
import { revisionSheetOf } from '../sheet/sheet-of.ts';
import styles from './Protocol.module.css';
import { type ProtocolProps, ProtocolStoryGroups } from './ProtocolStoryGroups.tsx';
import { StudySteps } from './StudySteps.tsx';

/**
 * A short version of a protocol's page, for the Library dialog. It has the links and the revision sheet, but runs no
 * simulation.
 */
export const ProtocolStoryLinks = (props: ProtocolProps) => {
  const { id, summary, title } = props.protocol;
  const sheet = revisionSheetOf(props.protocol);
  return (
    <div className={styles['page']}>
      <div className={styles['heading']}>
        <h2>{title}</h2>
        <a href={libraryAddress(id)} onClick={onPlainClick(props.onFollow)}>
          Open its page
        </a>
        <p>{summary}</p>
      </div>
      <StudySteps {...props} />
      <ProtocolStoryGroups {...props} />
      {sheet && <RevisionSheetTable title="Revision sheet" grid={layOutSheet(sheet)} />}
    </div>
  );
};
