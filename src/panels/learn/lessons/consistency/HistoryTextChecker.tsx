import { useState } from 'react';
import { readTypedHistory } from '../../../../course/lessons/consistency/typed-history.ts';
import { Button } from '../../../../ui/Button.tsx';
import { HistoryChecker } from '../../../analyse/recorded/HistoryChecker.tsx';
import { useProblemDraft } from '../../../analyse/typed-problem/use-problem.ts';
import { historyEditorActions } from './editor-store.ts';

const EXAMPLE = 'P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0';

/** Judges a history in textbook notation as it is typed, and can put it on the timeline. */
export const HistoryTextChecker = () => {
  const [isOpen, setIsOpen] = useState(false);
  const [problem, setProblem] = useProblemDraft('lesson-history', EXAMPLE);
  const { text } = problem;
  const [shown, setShown] = useState({ text, message: '' });
  const show = (): void => {
    const typed = readTypedHistory(text);
    if (typed.bars !== null) historyEditorActions.edit(typed.bars);
    setShown({ text, message: typed.message });
  };
  return (
    <details onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
      <summary>Type a history</summary>
      {isOpen && <HistoryChecker problem={problem} onChange={setProblem} />}
      <Button large onClick={show}>
        Show on the timeline
      </Button>
      <p aria-live="polite">{shown.text === text && shown.message}</p>
    </details>
  );
};
