import { designAddress } from '../../../course/design/address.ts';
import type { Solution } from '../../../course/design/problem.ts';
import { useCourseContext } from '../../../session/course/context.ts';
import { introduce } from '../../../session/design/goal-view.ts';
import type { Draft } from '../../../session/design/workbench.ts';
import { viewExit } from '../../../session/page/stepping.ts';
import { Button } from '../../../ui/Button.tsx';

interface DesignStepsProps {
  readonly draft: Draft;
  readonly isSolved: boolean;
  readonly hintCount: number;
  readonly onHint: () => void;
  readonly onShowSolution: (solution: Solution) => void;
  /** Opens the requirements and the solution. Missing while they are already shown. */
  readonly onReview: (() => void) | undefined;
  /** Missing while no requirement is known to be unmet. */
  readonly onWatch: (() => void) | undefined;
}

/** Hint, which becomes Show solution except in homework, and the main button. */
export const DesignSteps = (props: DesignStepsProps) => {
  const { draft, hintCount, isSolved, onHint, onReview, onShowSolution, onWatch } = props;
  const { dropped, problem } = draft;
  const isHomework = useCourseContext(({ scope }) => scope !== '');
  const nextInCourse = useCourseContext(({ next }) => next?.address);
  const { next } = introduce(problem);
  const { hints = [], solutions = [] } = 'id' in problem ? problem : {};
  const solution = solutions.find((each) => each.dropped === dropped[0]) ?? solutions[0];
  const hasHint = hintCount < hints.length;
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
      {isSolved && onReview && (
        <Button large onClick={onReview}>
          See what it gave up
        </Button>
      )}
      {hints.length > 0 && !(isSolved && onReview) && (
        <Button large aria-disabled={isSolved || !help} onClick={() => !isSolved && help && help()}>
          {offersSolution ? 'Show solution' : hintCount > 0 ? 'Another hint' : 'Hint'}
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
