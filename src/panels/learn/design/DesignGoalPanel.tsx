import { useRef, useState } from 'react';
import { designKey } from '../../../course/design/address.ts';
import { describeCoverage, describeDemand } from '../../../course/design/problem.ts';
import { useIsHomework } from '../../../session/course/context.ts';
import { summariseRequirementVerdicts } from '../../../session/design/goal-view.ts';
import type { DesignHints, DesignScore } from '../../../session/design/score-view.ts';
import type { DesignDraft, DesignWorkbench } from '../../../session/design/workbench.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './DesignGoalPanel.module.css';
import { DroppedRequirements, ImpossibilityClaimForm } from './ImpossibilityClaimForm.tsx';
import { ProblemEditor } from './ProblemEditor.tsx';
import { RequirementList, type RequirementRow } from './RequirementList.tsx';
import { ScoreCard } from './ScoreCard.tsx';
import { SolvedProblemSummary } from './SolvedProblemSummary.tsx';
import type { DesignJudgingState } from './use-design-judging.ts';

interface DesignGoalPanelProps {
  readonly workbench: DesignWorkbench;
  readonly draft: DesignDraft;
  readonly judgement: DesignJudgingState;
  readonly score: DesignScore | undefined;
  readonly hints: DesignHints['hints'];
  readonly watched: number | undefined;
  readonly onWatch: (index: number) => void;
  readonly onHint: () => void;
}

const listRows = (
  { dropped, problem }: DesignDraft,
  { error, report }: DesignJudgingState,
): RequirementRow[] =>
  problem.requirements.map((requirement, index) => {
    const verdict = report?.verdicts[index];
    const reason = verdict?.reason ?? '';
    const row = {
      text: describeDemand(requirement),
      condition: describeCoverage(requirement),
      caveat: verdict?.caveat && `${verdict.caveat.label}, ${verdict.caveat.detail}`,
      hasRun: Boolean(verdict),
    };
    if (dropped.includes(index)) return { ...row, status: 'dropped', detail: `Dropped. ${reason}` };
    if (verdict) return { ...row, status: verdict.isMet ? 'met' : 'unmet', detail: reason };
    if (error) return { ...row, status: 'unknown', detail: 'Not judged.' };
    return { ...row, status: 'pending', detail: 'Testing…' };
  });

/**
 * Shows the first unmet requirement or, if all are met, the explanation of the score. It is used on a small screen,
 * where the map hides the list of requirements.
 */
export const NextUnmetRequirement = ({
  draft,
  judgement,
  score,
}: Pick<DesignGoalPanelProps, 'draft' | 'judgement' | 'score'>) => {
  const rows = listRows(draft, judgement);
  const ranked = (['unmet', 'pending', 'unknown', 'met'] as const).flatMap((status) =>
    rows.filter((row) => row.status === status),
  );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a long text scrolls, also by keyboard
    <div className={`${styles['next']} ${styles['fixed']}`} tabIndex={0}>
      {score && ranked[0]?.status === 'met' ? (
        <p className={styles['note']}>{score.proof ?? score.remark}</p>
      ) : (
        <RequirementList rows={ranked.slice(0, 1)} isCompact />
      )}
    </div>
  );
};

/**
 * Shows the requirement whose run is on the stage. It is used while that run's diagram replaces the list of
 * requirements.
 */
export const RequirementOnStage = ({
  draft,
  index,
  judgement,
}: Pick<DesignGoalPanelProps, 'draft' | 'judgement'> & { readonly index: number | undefined }) => {
  const row = listRows(draft, judgement)[index ?? -1];
  return (
    row && (
      <div className={styles['next']}>
        <RequirementList rows={[row]} isCompact />
      </div>
    )
  );
};

const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' });

/**
 * A design problem's Requirements tab. It lists the requirements with their verdicts, shows the hints and the solution,
 * and has the "This cannot be done" and "Edit problem" buttons.
 */
export const DesignGoalPanel = ({
  draft,
  hints,
  judgement,
  onHint,
  onWatch,
  score,
  watched,
  workbench,
}: DesignGoalPanelProps) => {
  const { dropped, problem } = draft;
  const { report } = judgement;
  const [chosen, setTask] = useState<'design' | 'conflict' | 'edit'>('design');
  const [refuted, setRefuted] = useState<{ readonly draft: DesignDraft; readonly text: string }>();
  const isHomework = useIsHomework(designKey(problem));
  const { isSolved, met } = summariseRequirementVerdicts(draft, report);
  const task = chosen === 'conflict' && (isSolved || score) ? 'design' : chosen;
  const panel = useRef<HTMLDivElement>(null);
  const close = (): void => setTask('design');
  const finishEditing = (): void => {
    // Keeps the editor open if a field is invalid, because closing it would silently keep that field's previous value.
    const invalid = panel.current?.querySelector<HTMLElement>('[aria-invalid="true"]');
    if (invalid) invalid.focus();
    else close();
  };
  const shownHints = hints.map(({ number, text }) => (
    <p key={number} ref={reveal} className={styles['hint']} data-spoken>
      <b>{score ? 'Hint.' : `Hint ${number}.`}</b> {text}
    </p>
  ));
  return (
    <>
      <div key={task} ref={panel} className={styles['goal']}>
        {task === 'edit' && <ProblemEditor draft={draft} onChange={workbench.editProblem} />}
        {task === 'conflict' && (
          <ImpossibilityClaimForm
            // The key clears the user's selection when the requirements change, as they can after Undo.
            key={JSON.stringify([problem.requirements, dropped])}
            {...{ draft, met }}
            onClose={close}
            onNamed={workbench.nameConflict}
            onDrop={(index) => {
              workbench.setDropped([...dropped, index]);
              close();
            }}
            onRefuted={(text) => {
              setRefuted({ draft, text });
              onHint();
              close();
            }}
          />
        )}
        {task === 'design' && (
          <>
            {score && (
              <ScoreCard
                {...score}
                onWatch={() => onWatch(problem.requirements.length)}
                onRestore={workbench.setDesign}
              />
            )}
            {isSolved && shownHints}
            <RequirementList
              rows={listRows(draft, judgement)}
              isCompact={isSolved}
              {...{ onWatch, watched }}
            />
            {isSolved && report && (
              <SolvedProblemSummary {...{ draft, report, score }} onShow={workbench.showSolution} />
            )}
            <DroppedRequirements draft={draft} onChange={workbench.setDropped} />
            {refuted?.draft === draft && (
              <p className={styles['hint']} role="alert">
                {refuted.text}
              </p>
            )}
          </>
        )}
        {!isSolved && shownHints}
      </div>
      <div className={styles['foot']}>
        {!score && (
          <Button
            large
            aria-disabled={isSolved || task !== 'design'}
            tip="Pick the requirements that no design can meet together"
            onClick={() => !isSolved && task === 'design' && setTask('conflict')}
          >
            This cannot be done
          </Button>
        )}
        {!isHomework && (
          <Button
            large
            variant={task === 'edit' ? 'strong' : 'bare'}
            tip="Change the title, users and requirements. Share then links to your own problem"
            onClick={task === 'edit' ? finishEditing : () => setTask('edit')}
          >
            {task === 'edit' ? 'Finish editing' : 'Edit problem'}
          </Button>
        )}
      </div>
    </>
  );
};
