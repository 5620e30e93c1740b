import { useRef, useState } from 'react';
import {
  CUSTOM_SWEEP_ID,
  type SweepView,
  sweepHash,
} from '../../../compare/sweeps/sweep-address.ts';
import {
  formatSweep,
  omitEngine,
  readSweep,
  stateEngine,
} from '../../../compare/sweeps/sweep-file.ts';
import { decodeText } from '../../../scenario/files/decode-text.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { useTextDraft } from '../../../session/storage/drafts.ts';
import { hashOf } from '../../../sim/run/fingerprint.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { fileNameOf, saveFile } from '../../../ui/save-file.ts';
import { useAsyncAction } from '../../common/use-async.ts';
import { changeSweep } from './change.ts';
import styles from './SweepFileButton.module.css';

/** A button and dialog to edit, save or open a sweep's JSON. */
export const SweepFileButton = ({ shown }: { readonly shown: SweepView }) => {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button large aria-haspopup="dialog" onClick={() => setOpen(true)}>
        File
      </Button>
      {isOpen && <FileDialog shown={shown} onClose={() => setOpen(false)} />}
    </>
  );
};

interface FileDialogProps {
  readonly shown: SweepView;
  readonly onClose: () => void;
}

const FileDialog = ({ onClose, shown }: FileDialogProps) => {
  const original = formatSweep(stateEngine(shown.sweep));
  const draftKey = `sweep.${hashOf(formatSweep(omitEngine(shown.sweep)))}`;
  const [text, setText] = useTextDraft(draftKey, original);
  const [isOther, setOther] = useState(false);
  const chooser = useRef<HTMLInputElement>(null);
  const reading = useAsyncAction();
  const read = readSweep(text);
  const mistake = read.kind === 'problem' ? read.sentence : null;
  const show = (): void => {
    if (read.kind === 'problem') return;
    setText(original);
    onClose();
    if (isOther) goTo(sweepHash({ name: CUSTOM_SWEEP_ID, sweep: read.sweep }));
    else changeSweep({ ...shown, sweep: omitEngine(shown.sweep) }, read.sweep);
  };
  return (
    <Dialog
      roomy
      title="The sweep as a file"
      onClose={onClose}
      foot={
        <>
          <p id="sweep-mistake" className={styles['mistake']} role="alert">
            {reading.error ?? mistake}
          </p>
          {text !== original && (
            <Button large onClick={() => setText(original)}>
              Discard draft
            </Button>
          )}
          <Button large onClick={() => chooser.current?.click()}>
            Open a file
          </Button>
          <Button
            large
            disabled={mistake !== null}
            onClick={() =>
              saveFile(
                `${fileNameOf(shown.sweep.title)}.json`,
                new Blob([text], { type: 'application/json' }),
              )
            }
          >
            Save it
          </Button>
          <Button large variant="accent" disabled={mistake !== null} onClick={show}>
            Run this
          </Button>
        </>
      }
    >
      <input
        ref={chooser}
        className="unseen"
        type="file"
        tabIndex={-1}
        aria-label="Sweep file"
        accept=".json,.txt,.md,application/json"
        onChange={({ currentTarget }) => {
          const [file] = currentTarget.files ?? [];
          if (file === undefined) return;
          reading.run(
            () => file.arrayBuffer(),
            (content) => {
              setText(decodeText(new Uint8Array(content)));
              setOther(true);
            },
          );
          currentTarget.value = '';
        }}
      />
      <textarea
        className={styles['text']}
        aria-label="The sweep as text"
        aria-invalid={mistake !== null}
        aria-describedby="sweep-mistake"
        spellCheck={false}
        wrap="off"
        value={text}
        onChange={({ currentTarget }) => setText(currentTarget.value)}
      />
    </Dialog>
  );
};
