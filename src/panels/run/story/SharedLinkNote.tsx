import { setLinkNoteStatus } from '../../../session/routing/shared-run.ts';
import type { LinkNote } from '../../../session/state.ts';
import { pageSession } from '../../../session/store.ts';
import { directionOf } from '../../../text/direction.ts';
import { Button } from '../../../ui/Button.tsx';
import { fitCaption } from './fit-caption.ts';
import styles from './SharedLinkNote.module.css';
import band from './StoryBand.module.css';

/**
 * Shows the note from a shared link in place of the caption. Someone else wrote it, so it gets none of a caption's
 * colours, glossary terms or links.
 */
export const SharedLinkNote = ({ status, text }: LinkNote) => (
  <p ref={fitCaption} className={`${band['text']} ${styles['note']}`}>
    <small>
      From the person who shared this run
      {status === 'replaying' && (
        <Button
          variant="link"
          data-unspoken
          onClick={() => setLinkNoteStatus(pageSession, 'closed')}
        >
          Show captions
        </Button>
      )}
    </small>{' '}
    <q dir={directionOf(text) ?? 'ltr'}>{text}</q>
  </p>
);
