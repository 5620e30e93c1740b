import { designAddress, designKey } from '../../../course/design/address.ts';
import type { DesignSolution } from '../../../course/design/problem.ts';
import { useCourseContext, useIsHomework } from '../../../session/course/context.ts';
import { problemIntroductionOf } from '../../../session/design/goal-view.ts';
import type { DesignHints, DesignScore } from '../../../session/design/score-view.ts';
import type { DesignDraft } from '../../../session/design/workbench.ts';
import { exitBeyondViewSteps } from '../../../session/page/step-key.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { Button } from '../../../ui/Button.tsx';

interface DesignActionButtonsProps extends DesignHints {
  readonly draft: DesignDraft;
  readonly isSolved: boolean;
  readonly score: DesignScore | undefined;
  /** The next hint to reveal, or undefined once all hints are shown. */
  readonly nextHint: DesignHints['hints'][number] | undefined;
  readonly onHint: () => void;
  readonly onShowSolution: (solution: DesignSolution) => void;
  /** Opens the Requirements tab, which also describes the solution. Undefined while that tab is already shown. */
  readonly onReview: (() => void) | undefined;
  /** Plays the run that violates the first unmet requirement. Undefined while no requirement is known to be unmet. */
  readonly onWatch: (() => void) | undefined;
  readonly onWatchSlowest: () => void;
}

/**
 * A design problem's Hint button and main button. After the last hint, Hint becomes "Show solution", except in
 * homework. In a course, a student whose solution is slower than the best known one also gets a Continue button.
 */
export const DesignActionButtons = (props: DesignActionButtonsProps) => {
  const { hints, isSolved, nextHint, onHint, onReview, onShowSolution, onWatch, solution } = props;
  const { draft, onWatchSlowest, score } = props;
  const { problem } = draft;
  const canImprove = isSolved && score?.isRecord === false;
  const isHomework = useIsHomework(designKey(problem));
  const nextInCourse = useCourseContext(({ next }) => next?.address);
  const { next } = problemIntroductionOf(problem);
  const hasHint = nextHint !== undefined;
  const offersReview = isSolved && onReview !== undefined && hints.length === 0;
  const offersSolution = !hasHint && !isHomework && solution !== undefined;
  const leave = (): void => {
    const exit = exitBeyondViewSteps();
    if (exit) exit('next');
    else goTo(nextInCourse ?? (next ? designAddress({ problem: next }) : '#/design'));
  };
  const onward = nextInCourse ? 'Continue' : next ? 'Next problem' : 'All problems';
  const help = offersSolution ? () => onShowSolution(solution) : hasHint && onHint;
  const whenSolved = canImprove
    ? { label: 'Watch the slowest', onClick: score.hasRun ? onWatchSlowest : undefined }
    : { label: onward, onClick: leave };
  const main = isSolved ? whenSolved : { label: 'Watch it fail', onClick: onWatch };
  return (
    <>
      {canImprove && nextInCourse && (
        <Button large onClick={leave}>
          {onward}
        </Button>
      )}
      {offersReview && (
        <Button large onClick={onReview}>
          See what it gave up
        </Button>
      )}
      {'id' in problem && !offersReview && (
        <Button large aria-disabled={!help} onClick={help || undefined}>
          {offersSolution ? 'Show solution' : nextHint === hints[0] ? 'Hint' : 'Another hint'}
        </Button>
      )}
      <Button
        large
        variant="accent"
        data-main-action
        aria-disabled={!main.onClick}
        onClick={main.onClick}
      >
        {main.label}
      </Button>
    </>
  );
};
