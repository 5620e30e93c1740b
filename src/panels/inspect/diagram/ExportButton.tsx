import { Download } from 'lucide-react';
import { type RefObject, useState } from 'react';
import type { Run } from '../../../sim/run/run.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { useRegisterSavablePicture } from '../../common/shown-pictures.ts';
import styles from './DiagramTools.module.css';
import type { DiagramController } from './diagram-view.ts';
import type { saveDiagramPicture } from './export/save-picture.ts';

const ExportPopover = lazyComponent(
  async () => (await import('./export/ExportPopover.tsx')).default,
);

const download: typeof saveDiagramPicture = async (...request) =>
  (await import('./export/save-picture.ts')).saveDiagramPicture(...request);

interface ExportButtonProps {
  readonly run: Run;
  readonly view: RefObject<DiagramController | null>;
}

/**
 * The button that opens the menu for saving the run as a data file. It also registers the space-time diagram as a
 * picture that the Share dialog can save.
 */
export const ExportButton = ({ run, view }: ExportButtonProps) => {
  const [isOpen, setIsOpen] = useState(false);
  useRegisterSavablePicture('Space-time diagram', (format, signal) =>
    download(run, view.current, format, signal),
  );
  return (
    <>
      <IconButton
        id="export"
        className={styles['tool'] ?? ''}
        variant="bare"
        label="Save the run as a file"
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        onClick={() => setIsOpen(true)}
      >
        <Download size={15} aria-hidden="true" />
      </IconButton>
      {isOpen && <ExportPopover run={run} onClose={() => setIsOpen(false)} />}
    </>
  );
};
