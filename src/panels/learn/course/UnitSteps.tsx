import type { ReactNode } from 'react';
import type { UnitPath } from '../../../course/unit-path.ts';
import type { UnitStep } from '../../../course/unit-progress.ts';
import { stepAddress } from '../../../session/course/position.ts';
import { ChevronIcon } from '../../../ui/icons.tsx';
import styles from './CourseUnitList.module.css';
import { ItemLink, StepLink } from './ItemLink.tsx';
import type { StudentCourseState } from './use-course.ts';
import { workStatusOfExercises, workStatusOfUnitStep } from './work-status.ts';

interface StepsProps {
  readonly steps: readonly UnitStep[];
  readonly view: StudentCourseState;
}

/** Renders a link for each of these steps. */
export const StepLinks = ({ steps, view }: StepsProps) =>
  steps.map((step) => <StepLink key={step.item.key} step={step} view={view} />);

/** A single row for all the exercises that prepare for the unit's quiz, with a link to each. */
const Exercises = ({ steps, view }: StepsProps) => {
  const first = steps.find(({ status }) => status !== 'done') ?? steps[0];
  return (
    <>
      <ItemLink
        kind="exercise"
        title="Practise for the quiz"
        href={first ? stepAddress(view.address, first) : view.address}
        details={[`${steps.length} exercises, one for each kind of question`]}
        {...workStatusOfExercises(steps)}
        isFocused={steps.some((step) => step === view.focused)}
      />
      <p className={styles['exercises']}>
        {steps.map((step) => {
          const { standing, status } = workStatusOfUnitStep(step);
          const href = stepAddress(view.address, step);
          return (
            <a key={href} href={href} data-status={status}>
              {step.item.title}
              {status !== 'new' && <span className="unseen">: {standing}</span>}
            </a>
          );
        })}
      </p>
    </>
  );
};

/** The steps of a built-in unit, followed by its labs. */
export const UnitSteps = ({
  path,
  view,
}: Pick<StepsProps, 'view'> & { readonly path: UnitPath<UnitStep> }) => (
  <>
    <ol className={styles['path']}>
      {path.steps.map(({ kind, members }) => (
        <li key={kind}>
          {kind === 'exercise' ? (
            <Exercises steps={members} view={view} />
          ) : (
            <StepLinks steps={members} view={view} />
          )}
        </li>
      ))}
    </ol>
    {path.labs.length > 0 && (
      <div className={styles['labs']}>
        <StepLinks steps={path.labs} view={view} />
      </div>
    )}
  </>
);

interface CollapsibleUnitPartProps {
  readonly title: string;
  readonly note?: string;
  readonly isOpen?: boolean;
  readonly children: ReactNode;
}

/** A folded part of a unit. */
export const CollapsibleUnitPart = ({
  children,
  isOpen,
  note,
  title,
}: CollapsibleUnitPartProps) => (
  <details open={isOpen}>
    <summary>
      <ChevronIcon />
      {title} <span>{note}</span>
    </summary>
    {children}
  </details>
);
