import { useCallback } from 'react';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { Status } from '../../../ui/Status.tsx';
import { useAsync, useAsyncAction } from '../../common/use-async.ts';
import { exportRunDiagram } from '../../inspect/run-diagram/export.ts';
import { RunDiagramView } from '../../inspect/run-diagram/RunDiagramView.tsx';
import { loadDiagramForExport } from './load-diagram.ts';
import styles from './MessageDiagramExportDialog.module.css';

interface MessageDiagramExportDialogProps {
  readonly run: Run;
  readonly isFromStart: boolean;
  readonly onClose: () => void;
}

const TOO_LARGE = 'This is too much for one slide. For a shorter diagram, share an earlier moment.';

/** Previews a run's message diagram, and saves it. */
export const MessageDiagramExportDialog = ({
  isFromStart,
  onClose,
  run,
}: MessageDiagramExportDialogProps) => {
  const {
    error,
    isStale,
    value: drawing,
  } = useAsync(
    useCallback(
      (signal: AbortSignal) => loadDiagramForExport(run, isFromStart, signal),
      [run, isFromStart],
    ),
  );
  const action = useAsyncAction();
  const save = (format: 'svg' | 'png'): void => {
    if (drawing)
      action.run(
        () => exportRunDiagram(run, format, drawing),
        (fileName) => `Saved ${fileName}.`,
      );
  };
  return (
    <Dialog
      roomy
      title="Message diagram"
      onClose={onClose}
      foot={
        <>
          <Status className={styles['status']}>
            {error ??
              action.error ??
              (action.status || (drawing?.fitsSlide === false && TOO_LARGE))}
          </Status>
          <Button large disabled={!drawing} onClick={() => save('svg')}>
            Save as SVG
          </Button>
          <Button large disabled={!drawing} onClick={() => save('png')}>
            Save as PNG
          </Button>
        </>
      }
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <section className={styles['scroller']} aria-label="Diagram" tabIndex={0}>
        {isStale && <p>Drawing…</p>}
        {drawing === null && <p>There is no message to draw yet. Play the run first.</p>}
        {drawing && (
          <RunDiagramView
            drawing={drawing}
            className={drawing.fitsSlide ? styles['fitted'] : undefined}
          />
        )}
      </section>
    </Dialog>
  );
};
