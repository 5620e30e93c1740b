import { useMemo, useState } from 'react';
import { useSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { Status } from '../../../ui/Status.tsx';
import { useAction } from '../../common/use-async.ts';
import { drawRun, type RunDrawing } from '../../inspect/run-diagram/drawing.ts';
import { exportRunDiagram } from '../../inspect/run-diagram/export.ts';
import { RunDiagramView } from '../../inspect/run-diagram/RunDiagramView.tsx';
import styles from './SharedDiagram.module.css';

interface DiagramDialogProps {
  readonly run: Run;
  readonly drawing: RunDrawing;
  readonly onClose: () => void;
}

const TOO_LARGE = 'This is too much for one slide. For a shorter diagram, share an earlier moment.';

const DiagramDialog = ({ drawing, onClose, run }: DiagramDialogProps) => {
  const action = useAction();
  const save = (format: 'svg' | 'png'): void =>
    action.run(
      () => exportRunDiagram(run, format, drawing),
      (fileName) => `Saved ${fileName}.`,
    );
  return (
    <Dialog
      roomy
      title="Message diagram"
      onClose={onClose}
      foot={
        <>
          <Status className={styles['status']}>
            {action.error ?? (action.status || (!drawing.fitsSlide && TOO_LARGE))}
          </Status>
          <Button large onClick={() => save('svg')}>
            Save as SVG
          </Button>
          <Button large onClick={() => save('png')}>
            Save as PNG
          </Button>
        </>
      }
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <section className={styles['scroller']} aria-label="Diagram" tabIndex={0}>
        <RunDiagramView
          drawing={drawing}
          className={drawing.fitsSlide ? styles['fitted'] : undefined}
        />
      </section>
    </Dialog>
  );
};

/** A preview of the run's message diagram, which opens it at full size. */
export const SharedDiagram = () => {
  const run = useSession((state) => state.run);
  // Drawing takes too long to repeat on every frame of play.
  const moment = useSession(
    (state) => state.mode === 'paused' && state.pendingSeek === null && state.revision,
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: a run changes in place
  const drawing = useMemo(() => run && drawRun(run), [run, moment]);
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        className={styles['preview']}
        aria-haspopup="dialog"
        disabled={drawing === null}
        onClick={() => setIsOpen(true)}
      >
        {drawing && (
          <span aria-hidden="true" className={styles['thumbnail']}>
            <RunDiagramView drawing={drawing} />
          </span>
        )}
        <span>
          <strong>Message diagram</strong>
          {drawing ? 'Enlarge or save' : 'No messages yet'}
        </span>
      </button>
      {isOpen && run && drawing && (
        <DiagramDialog run={run} drawing={drawing} onClose={() => setIsOpen(false)} />
      )}
    </>
  );
};
