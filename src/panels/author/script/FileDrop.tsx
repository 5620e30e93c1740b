import { useEffect, useState } from 'react';
import { pageSession, useSession } from '../../../session/store.ts';
import { Dialog } from '../../../ui/Dialog.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { useRecordedHistory } from '../../analyse/recorded/recorded-store.ts';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { droppedFiles } from './dropped-files.ts';
import styles from './FileDrop.module.css';
import { importFilesUnlessSuperseded } from './request-import.ts';

const RecordedHistory = lazyComponent(
  async () => (await import('../../analyse/recorded/RecordedHistory.tsx')).default,
);

const holdsFile = (event: DragEvent): boolean =>
  event.dataTransfer?.types.includes('Files') === true;

/**
 * Opens a scenario file or recorded history dropped anywhere on the page, or shows why it cannot be
 * opened.
 */
const FileDrop = () => {
  const [isOver, setIsOver] = useState(false);
  const refused = useSession((state) => state.fileError);
  const isRecorded = useRecordedHistory((state) => state.opened !== null);
  useEffect(() => {
    const onOver = (event: DragEvent): void => {
      if (!holdsFile(event)) return;
      event.preventDefault();
      setIsOver(true);
    };
    const onLeave = (event: DragEvent): void => {
      if (event.relatedTarget === null) setIsOver(false);
    };
    const onDrop = (event: DragEvent): void => {
      if (!holdsFile(event)) return;
      event.preventDefault();
      setIsOver(false);
      if (event.dataTransfer) void importFilesUnlessSuperseded(droppedFiles(event.dataTransfer));
    };
    window.addEventListener('dragover', onOver);
    window.addEventListener('dragleave', onLeave);
    window.addEventListener('drop', onDrop);
    return () => {
      window.removeEventListener('dragover', onOver);
      window.removeEventListener('dragleave', onLeave);
      window.removeEventListener('drop', onDrop);
    };
  }, []);
  return (
    <>
      {isOver && (
        <div className={styles['over']}>
          <p className={styles['invitation']}>
            Drop a story, scenario, protocol, sweep, history, diagram, lab, chapter, course or
            homework to open it
          </p>
        </div>
      )}

      {isRecorded && <RecordedHistory />}
      {refused !== null && (
        <Dialog
          narrow
          title={`${refused.name} cannot be opened`}
          onClose={() => pageSession.showFileError(null)}
        >
          {refused.sentence.split('\n').map((line) => (
            <ErrorMessage key={line} className={styles['reason']} text={line} />
          ))}
        </Dialog>
      )}
    </>
  );
};

export default FileDrop;
