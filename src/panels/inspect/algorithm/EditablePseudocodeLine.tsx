import { type MouseEvent, type ReactNode, useRef } from 'react';
import { flushSync } from 'react-dom';
import { isSwitchedOff } from '../../../kit/algorithm/format.ts';
import type { PseudocodeLine } from '../../../kit/algorithm/listing.ts';
import { hasEditableFormula } from '../../../session/algorithm/changed-listing.ts';
import {
  setFormulaDraft,
  setFormulaEditorOpen,
} from '../../../session/algorithm/formula-drafts.ts';
import { changeFormula } from '../../../session/setup/apply-setup.ts';
import { pageSession } from '../../../session/store.ts';
import type { Blank } from '../../../sim/changes/blank.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './Blank.module.css';
import { FormulaField } from './FormulaField.tsx';
import { FormulaHelp } from './FormulaHelp.tsx';
import { FormulaThresholdAndWarnings } from './FormulaThresholdAndWarnings.tsx';
import { PseudocodeLineText } from './PseudocodeLineText.tsx';
import { scrollLineIntoView } from './reveal-line.ts';
import type { PseudocodeViewContext } from './use-algorithm-view-state.ts';
import { useFormulaEditor } from './use-formula-editor.ts';

interface EditablePseudocodeLineProps {
  readonly line: PseudocodeLine;
  readonly context: PseudocodeViewContext;
  /** Lays out the line's code. */
  readonly children: (code: ReactNode) => ReactNode;
}

/**
 * Returns the character offset at which a button's text was clicked, or undefined if the click came from the keyboard.
 */
const clickedOffset = ({
  clientX,
  clientY,
  currentTarget,
  detail,
}: MouseEvent): number | undefined => {
  const caret = detail > 0 ? document.caretPositionFromPoint?.(clientX, clientY) : null;
  return caret?.offsetNode === currentTarget.firstChild ? caret?.offset : undefined;
};

/**
 * A pseudocode line whose formulas (blanks) can be retyped in place. Below it come the help card for the formula being
 * edited, and the original of each changed formula.
 */
export const EditablePseudocodeLine = ({
  children,
  context,
  line,
}: EditablePseudocodeLineProps) => {
  const { changes, rulesOff } = context;
  const root = useRef<HTMLDivElement>(null);
  const focus = (selector: string): void =>
    root.current?.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
  const focusBlank = ({ id }: Blank): void => focus(`[data-blank="${id}"]`);
  const blanks = context.blanks.filter(({ id }) => hasEditableFormula(line, [id]));
  const editor = useFormulaEditor(blanks, changes, focusBlank);
  const open = (blank: Blank, caret: number | undefined): void => {
    flushSync(() => setFormulaEditorOpen(blank, true));
    const field = root.current?.querySelector('textarea');
    field?.setSelectionRange(caret ?? 0, caret ?? field.value.length);
    // On a touch screen, focus the help card instead of the text field, because the on-screen keyboard would cover the
    // suggestions.
    focus(matchMedia('(pointer: coarse)').matches ? 'div[data-editor]' : 'textarea');
    scrollLineIntoView(root.current?.parentElement);
  };
  const reset = (blank: Blank): void => {
    setFormulaDraft(blank, null);
    flushSync(() => setFormulaEditorOpen(blank, false));
    focusBlank(blank);
    changeFormula(pageSession, blank, null);
  };
  const renderBlank = (id: string): ReactNode => {
    const blank = blanks.find((each) => each.id === id);
    if (blank === undefined) return null;
    if (editor?.blank === blank) return <FormulaField editor={editor} />;
    const formula = changes[id] ?? blank.original;
    return (
      <button
        type="button"
        className={styles['blank']}
        translate="no"
        aria-label={`Change ${formula}`}
        data-blank={id}
        data-changed={id in changes || undefined}
        aria-description={blank.title}
        onClick={(event) => open(blank, clickedOffset(event))}
      >
        {formula}
      </button>
    );
  };
  return (
    <div ref={root} className={styles['editable']} data-editable>
      {children(<PseudocodeLineText line={line} renderBlank={renderBlank} />)}
      {editor && <FormulaHelp editor={editor} isOverridden={isSwitchedOff(line, rulesOff)} />}
      {blanks
        .filter((blank) => blank.id in changes || blank === editor?.blank)
        .map((blank) => (
          <p key={blank.id} className={styles['original']} data-editor>
            <span>
              {blank !== editor?.blank && (
                <FormulaThresholdAndWarnings
                  blank={blank}
                  formula={changes[blank.id] ?? blank.original}
                />
              )}
              was: <code translate="no">{blank.original}</code>
            </span>
            <Button
              variant="link"
              aria-label={`Reset to ${blank.original}`}
              onClick={() => reset(blank)}
            >
              Reset
            </Button>
          </p>
        ))}
    </div>
  );
};
