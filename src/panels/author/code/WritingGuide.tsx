import { Dialog } from '../../../ui/Dialog.tsx';
import { MarkdownBlocks } from '../../common/Markdown.tsx';
import guide from './guide.md?raw';
import styles from './WritingGuide.module.css';

const SECTIONS = guide.split(/^(?=## )/m);

/** The Guide dialog: one screen on how to write a protocol as a machine. */
export const WritingGuide = ({ onClose }: { readonly onClose: () => void }) => (
  <Dialog roomy title="Writing a machine" onClose={onClose}>
    <div className={styles['guide']}>
      {SECTIONS.map((text) => (
        <div key={text}>
          <MarkdownBlocks text={text} />
        </div>
      ))}
      <p>
        The manual has a{' '}
        <a href="#/help/write-a-protocol" target="_blank" rel="noreferrer">
          tutorial
        </a>{' '}
        and the{' '}
        <a href="#/help/api/machines" target="_blank" rel="noreferrer">
          whole API
        </a>
        .
      </p>
    </div>
  </Dialog>
);
