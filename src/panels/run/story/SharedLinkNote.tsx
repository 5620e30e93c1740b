import { setLinkNoteStatus } from '../../../session/routing/shared-run.ts';
import type { LinkNote } from '../../../session/state.ts';
import { pageSession } from '../../../session/store.ts';
import { directionOf } from '../../../text/direction.ts';
import { Button } from '../../../ui/Button.tsx';
import { fitCaption } from './fit-caption.ts';
import styles from './SharedLinkNote.module.css';
import band from './StoryBand.module.css';

/** A link's note in the caption's place. The words are someone else's, so they get no colours, terms or links. */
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
