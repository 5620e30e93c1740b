import { useId, useState } from 'react';
import { normalizeLink } from '../../scenario/links/link-text.ts';
import { findPastedLink } from '../../scenario/links/pasted-link.ts';
import { goTo } from '../../session/routing/opening.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './PasteLinkField.module.css';

const NO_LINK =
  'This text has no link to Quorate. Copy it from “http” to the end of its last line.';
const SAME_LINK = 'This is the link that could not be opened. Copy any lines that follow it too.';

/** A field on an error page, which joins the lines of a link that mail has wrapped and opens it. */
export const PasteLinkField = () => {
  const id = useId();
  const [text, setText] = useState('');
  const [problem, setProblem] = useState<string | null>(null);
  const open = (): void => {
    const hash = findPastedLink(text);
    if (hash === null) setProblem(NO_LINK);
    else if (hash === normalizeLink(location.hash)) setProblem(SAME_LINK);
    else goTo(hash);
  };
  return (
    <form
      className={styles['form']}
      onSubmit={(event) => {
        event.preventDefault();
        open();
      }}
    >
      <label htmlFor={id}>
        If an email broke the link into several lines, paste them all here:
      </label>
      <input
        id={id}
        autoComplete="off"
        spellCheck={false}
        value={text}
        onChange={({ target }) => {
          setText(target.value);
          setProblem(null);
        }}
      />
      <Button large variant="accent" type="submit">
        Open link
      </Button>
      {problem && <p role="alert">{problem}</p>}
    </form>
  );
};
