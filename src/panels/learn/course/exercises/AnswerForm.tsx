import { isCorrect } from '../../../../course/exercises/exercise.ts';
import { workedExampleAddress } from '../../../../course/exercises/library.ts';
import { exerciseKey } from '../../../../course/work.ts';
import { useCourseContext, useIsHomework } from '../../../../session/course/context.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Status } from '../../../../ui/Status.tsx';
import frame from '../Frame.module.css';
import styles from './Exercise.module.css';
import { ExerciseQuestionField } from './ExerciseQuestionField.tsx';
import type { LoadedExercise } from './load-exercise.ts';
import { useExerciseAttempt } from './use-exercise-attempt.ts';

/** An exercise's questions and, once they are checked, the feedback. */
export const AnswerForm = (loaded: LoadedExercise) => {
  const { exercise, kind, proofLinks, seed } = loaded;
  const { check, isMarked, problems, respond, responses } = useExerciseAttempt(loaded);
  const next = useCourseContext((context) => context.next);
  const isHomework = useIsHomework(exerciseKey(kind.id, seed));
  const results = exercise.fields.map(
    (field, index) => isMarked && isCorrect(field, responses[index]),
  );
  return (
    <form
      className={styles['form']}
      onSubmit={(event) => {
        event.preventDefault();
        check(event.currentTarget);
      }}
    >
      <Status tabIndex={-1} className={isMarked ? styles['score'] : frame['note']}>
        {isMarked
          ? `${results.filter(Boolean).length} of ${results.length} correct`
          : `Your first attempt ${isHomework ? 'counts' : 'is recorded'}. You can leave, and finish it later on this device.`}
      </Status>
      {exercise.fields.map((field, index) => (
        <ExerciseQuestionField
          key={field.label}
          field={field}
          name={`field-${index}`}
          response={responses[index] ?? ''}
          isMarked={isMarked}
          problem={problems[index]}
          proofLink={proofLinks[index]}
          onChange={(response) => respond(index, response)}
        />
      ))}
      <div className={styles['actions']}>
        {!isMarked && (
          <Button type="submit" variant="accent" large>
            Check answers
          </Button>
        )}
        {isMarked && next && (
          <a className={frame['primary']} href={next.address}>
            Continue: {next.title}
          </a>
        )}
        <a href={workedExampleAddress(kind)}>Worked example</a>
        <a href={`#/exercise/${kind.id}?seed=${(seed + 1) >>> 0}`}>Another like this</a>
        <a href="#/exercise">All exercises</a>
      </div>
    </form>
  );
};
