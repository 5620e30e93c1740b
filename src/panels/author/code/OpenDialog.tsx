import { useState } from 'react';
import { formatCount } from '../../../kit/presentation/words.ts';
import { type DraftDifference, findDifference } from '../../../session/own/draft-difference.ts';
import {
  type CodeDraft,
  deleteCodeDraft,
  listCodeDrafts,
  saveCodeDraft,
} from '../../../session/own/drafts.ts';
import { codeFileNameOf } from '../../../session/own/file-name.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { FileButton } from '../../../ui/FileButton.tsx';
import { formatSavedAt } from '../../common/saved-at.ts';
import { requestImport } from '../script/request-import.ts';
import styles from './OpenDialog.module.css';

const EXAMPLES = Object.values(
  import.meta.glob<string>('../../../examples/*.ts', {
    query: '?raw',
    import: 'default',
    eager: true,
  }),
);

interface OpenDialogProps {
  /** The code in the editor. */
  readonly current: string;
  readonly onOpen: (source: string) => void;
  readonly onClose: () => void;
}

interface DraftRowProps extends Omit<OpenDialogProps, 'onClose'> {
  readonly draft: CodeDraft;
  readonly difference: DraftDifference | null;
}

/** A deleted draft keeps its row until the dialog closes, so that it can be restored. */
const DraftRow = ({
  draft: { savedAtMillis, source },
  difference,
  current,
  onOpen,
}: DraftRowProps) => {
  const [isDeleted, setDeleted] = useState(false);
  const name = codeFileNameOf(source);
  const toggle = (): void => {
    if (isDeleted) saveCodeDraft(source, savedAtMillis);
    else deleteCodeDraft(source);
    setDeleted(!isDeleted);
  };
  const verb = isDeleted ? 'Restore' : 'Delete';
  return (
    <li>
      <button
        type="button"
        className={styles['file']}
        disabled={isDeleted}
        onClick={() => onOpen(source)}
      >
        <b translate="no">{name}</b>{' '}
        <span>
          {formatSavedAt(savedAtMillis)} ·{' '}
          {formatCount(source.trimEnd().split('\n').length, 'line')}
          {source === current && ' · In the editor'}
        </span>
        {difference && (
          <span className={styles['difference']}>
            {' '}
            {difference.label}: <code translate="no">{difference.code}</code>
          </span>
        )}
      </button>
      <Button
        look="bare"
        aria-label={`${verb} ${name}`}
        disabled={source === current}
        onClick={toggle}
      >
        {verb}
      </Button>
    </li>
  );
};

/** Offers the drafts in this browser, the examples and the file chooser. */
export const OpenDialog = ({ current, onOpen, onClose }: OpenDialogProps) => {
  const [drafts] = useState(listCodeDrafts);
  const sources = drafts.map(({ source }) => source);
  const openFiles = (files: readonly File[]): void => {
    onClose();
    void requestImport(files);
  };
  return (
    <Dialog
      narrow
      title="Open"
      onClose={onClose}
      foot={<FileButton onFiles={openFiles}>Choose a file</FileButton>}
    >
      <div className={styles['lists']}>
        <h3>Your drafts</h3>
        {drafts.length === 0 ? (
          <p>This browser saves your code as you type, and lists it here.</p>
        ) : (
          <ul>
            {drafts.map((draft) => (
              <DraftRow
                key={draft.source}
                difference={findDifference(draft.source, sources)}
                {...{ current, draft, onOpen }}
              />
            ))}
          </ul>
        )}
        <h3>Examples</h3>
        <ul>
          {EXAMPLES.map((source) => (
            <li key={source}>
              <button type="button" className={styles['file']} onClick={() => onOpen(source)}>
                <b translate="no">{codeFileNameOf(source)}</b>{' '}
                <span>{/^\/\/ (.*)/.exec(source)?.[1]}</span>
              </button>
            </li>
          ))}
        </ul>
      </div>
    </Dialog>
  );
};
