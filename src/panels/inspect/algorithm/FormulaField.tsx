import styles from './Blank.module.css';
import type { FormulaEditor } from './use-formula-editor.ts';

/**
 * The text field of a pseudocode formula that is being edited. An invisible copy of the text sets the field's size, and
 * underlines any mistake or warning.
 */
export const FormulaField = ({ editor }: { readonly editor: FormulaEditor }) => {
  const { activeIndex, blank, completions, id, mistake, text } = editor;
  const padded = `${text} `;
  const marked = mistake ?? blank.listWarnings(text)[0];
  const start = marked?.start ?? 0;
  const end = marked ? Math.max(marked.end, start + 1) : 0;
  return (
    <span className={styles['field']} data-editor data-invalid={mistake !== null} translate="no">
      <span aria-hidden="true">
        <span>{padded.slice(0, start)}</span>
        <mark>{padded.slice(start, end)}</mark>
        <span>{padded.slice(end)}</span>
      </span>
      <textarea
        ref={editor.field}
        value={text}
        rows={1}
        aria-label={blank.title}
        aria-invalid={mistake !== null}
        aria-errormessage={`${id}-message`}
        aria-autocomplete="list"
        {...(completions.length > 0 && {
          'aria-controls': `${id}-list`,
          'aria-activedescendant': `${id}-${activeIndex}`,
        })}
        autoCapitalize="off"
        autoComplete="off"
        autoCorrect="off"
        spellCheck={false}
        enterKeyHint="done"
        onChange={({ target }) => editor.type(target.value, target.selectionEnd)}
        onKeyDown={editor.onKeyDown}
        onBlur={editor.onBlur}
      />
    </span>
  );
};
