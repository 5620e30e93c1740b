import { useCallback } from 'react';
import { lazyComponent } from '../../../../ui/lazy-component.tsx';
import { SharePageButton } from '../../../author/share/SharePageButton.tsx';
import { ProtocolLinks } from '../../../common/ProtocolLinks.tsx';
import { useAsync } from '../../../common/use-async.ts';
import { CoursePageFrame } from '../CoursePageFrame.tsx';
import { AnswerForm } from './AnswerForm.tsx';
import styles from './Exercise.module.css';
import { ExerciseGivenFacts } from './ExerciseGivenFacts.tsx';
import { loadExercise } from './load-exercise.ts';

const PracticePage = lazyComponent(
  async () => (await import('../practice/PracticePage.tsx')).PracticePage,
);

/** An exercise, or the list of exercises if the address names none that exists. */
export const ExercisePage = ({ hash }: { readonly hash: string }) => {
  const { value, error } = useAsync(useCallback(() => loadExercise(hash), [hash]));
  if (error !== undefined) return <PracticePage hash={hash} error={error} />;
  const title = value?.kind.title ?? 'Exercise';
  return (
    <CoursePageFrame
      title={title}
      help="course/exercises"
      actions={value && <SharePageButton pageNow={() => ({ title, hash: location.hash })} />}
    >
      <h1>{title}</h1>
      {value && (
        <div className={styles['exercise']}>
          <ExerciseGivenFacts {...value.exercise} />
          <AnswerForm {...value} />
        </div>
      )}
      {value && <ProtocolLinks ids={value.kind.protocols} />}
    </CoursePageFrame>
  );
};
