import { CRITERIA, type Criterion, type Verdicts } from '../../../check/judge.ts';
import type { HistoryRead } from '../../../check/recorded/read-history.ts';
import { ProblemVerdict } from '../typed-problem/ProblemVerdict.tsx';
import { CriterionButtons } from './CriterionButtons.tsx';
import styles from './RecordedHistory.module.css';
import { CRITERION_WORDS, criterionQuestionText, verdictText } from './verdict-text.ts';

const HOLDS = { holds: true, violated: false, undecided: null, doesNotApply: null } as const;

/**
 * Lists the criteria that get a button, leaving out those that the history does not exercise at all. The first
 * criterion and the chosen one are always listed, so that the user can switch back.
 */
const listExercised = (verdicts: Verdicts, chosen: Criterion): readonly Criterion[] =>
  CRITERIA.filter((id, index) => {
    const verdict = verdicts[id];
    return (
      index === 0 ||
      id === chosen ||
      verdict?.kind !== 'doesNotApply' ||
      (verdict.unjudged ?? 'partial') === 'partial'
    );
  });

interface ConsistencyCriteriaVerdictsProps {
  readonly read: Pick<HistoryRead, 'history' | 'implied'>;
  readonly verdicts: Verdicts;
  readonly hidesAnswer?: boolean;
  readonly chosen: Criterion;
  readonly onChoose: (criterion: Criterion) => void;
}

/** Every criterion's verdict on a history, and the explanation of the chosen one. */
export const ConsistencyCriteriaVerdicts = ({
  read,
  verdicts,
  hidesAnswer = false,
  chosen,
  onChoose,
}: ConsistencyCriteriaVerdictsProps) => (
  <>
    <CriterionButtons
      kind="history"
      criteria={listExercised(verdicts, chosen).map((id) => ({
        id,
        label: CRITERION_WORDS[id][0],
        holds: HOLDS[verdicts[id]?.kind ?? 'undecided'],
      }))}
      hidesAnswer={hidesAnswer}
      chosen={chosen}
      onChoose={onChoose}
    />
    <ProblemVerdict
      className={
        styles[!hidesAnswer && verdicts[chosen]?.kind === 'violated' ? 'broken' : 'verdict']
      }
    >
      {hidesAnswer ? criterionQuestionText(chosen) : verdictText(chosen, verdicts[chosen], read)}
    </ProblemVerdict>
  </>
);
