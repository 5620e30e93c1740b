import { formatCount } from '../../../kit/presentation/words.ts';
import { countExcess, MAX_NOTE_CHARACTERS } from '../../../scenario/links/note.ts';
import { directionOf } from '../../../text/direction.ts';
import styles from './SharePopover.module.css';

interface NoteFieldProps {
  readonly text: string;
  /** Whether the link opens at this moment, and so can have a note. */
  readonly isShared: boolean;
  readonly onChange: (text: string) => void;
}

const warningOf = (text: string, isShared: boolean): string | null => {
  if (!isShared && text.trim() !== '') return 'Only a link to this moment has the note.';
  const excess = countExcess(text);
  return excess > 0
    ? `The link cuts this note off at ${MAX_NOTE_CHARACTERS} characters. Remove ${formatCount(excess, 'character')}.`
    : null;
};

/**
 * The text field for a note or question that goes with a link. It warns about text that is too long rather than
 * truncating it, so that the user chooses what to cut.
 */
export const NoteField = ({ isShared, onChange, text }: NoteFieldProps) => {
  const warning = warningOf(text, isShared);
  return (
    <>
      <input
        className={`${styles['link']} ${styles['words']}`}
        aria-label="Note or question"
        placeholder="Add a note or question"
        autoComplete="off"
        dir={directionOf(text)}
        value={text}
        onChange={({ target }) => onChange(target.value)}
      />
      {warning && (
        <p role="alert" className={styles['modified']}>
          {warning}
        </p>
      )}
    </>
  );
};
