import { designAddress } from '../../../course/design/address.ts';
import type { Solution } from '../../../course/design/problem.ts';
import { useCourseContext } from '../../../session/course/context.ts';
import { introduce } from '../../../session/design/goal-view.ts';
import type { Help } from '../../../session/design/score-view.ts';
import type { Draft } from '../../../session/design/workbench.ts';
import { viewExit } from '../../../session/page/step-key.ts';
import { Button } from '../../../ui/Button.tsx';

interface DesignStepsProps extends Help {
  readonly draft: Draft;
  readonly isSolved: boolean;
  /** Missing once all the hints are shown. */
  readonly nextHint: Help['hints'][number] | undefined;
  readonly onHint: () => void;
  readonly onShowSolution: (solution: Solution) => void;
  /** Opens the requirements and the solution. Missing while they are already shown. */
  readonly onReview: (() => void) | undefined;
  /** Missing while no requirement is known to be unmet. */
  readonly onWatch: (() => void) | undefined;
}

/** Hint, which becomes Show solution except in homework, and the main button. */
export const DesignSteps = (props: DesignStepsProps) => {
  const { hints, isSolved, nextHint, onHint, onReview, onShowSolution, onWatch, solution } = props;
  const { problem } = props.draft;
  const isHomework = useCourseContext(({ scope }) => scope !== '');
  const nextInCourse = useCourseContext(({ next }) => next?.address);
  const { next } = introduce(problem);
  const hasHint = nextHint !== undefined;
  const offersReview = isSolved && onReview !== undefined && hints.length === 0;
  const offersSolution = !hasHint && !isHomework && solution !== undefined;
  const leave = (): void => {
    const exit = viewExit();
    if (exit) exit('next');
    else location.assign(nextInCourse ?? (next ? designAddress({ problem: next }) : '#/design'));
  };
  const onward = nextInCourse ? 'Continue' : next ? 'Next problem' : 'All problems';
  const help = offersSolution ? () => onShowSolution(solution) : hasHint && onHint;
  return (
    <>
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
        look="accent"
        data-main-action
        aria-disabled={!isSolved && !onWatch}
        onClick={isSolved ? leave : onWatch}
      >
        {isSolved ? onward : 'Watch it fail'}
      </Button>
    </>
  );
};
