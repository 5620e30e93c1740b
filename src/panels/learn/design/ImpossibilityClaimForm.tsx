import { useState } from 'react';
import { explainDrops, findOpenConflicts } from '../../../course/design/attempt.ts';
import { findConflict, type RequirementConflict } from '../../../course/design/conflicts.ts';
import { describeRequirement } from '../../../course/design/problem.ts';
import { explainWhyNoConflict } from '../../../session/design/goal-view.ts';
import type { DesignDraft } from '../../../session/design/workbench.ts';
import { Button } from '../../../ui/Button.tsx';
import { focus } from '../../../ui/focus.ts';
import styles from './DesignGoalPanel.module.css';

interface ImpossibilityClaimFormProps {
  readonly draft: DesignDraft;
  /** The indices of the requirements that the design meets. */
  readonly met: readonly number[];
  /** Called with the requirements' indices when the user has picked a real conflict. */
  readonly onNamed: (indices: readonly number[]) => void;
  readonly onDrop: (index: number) => void;
  /**
   * Called with the reason why the picked requirements do not conflict. The caller returns to the list of requirements
   * and shows it there.
   */
  readonly onRefuted: (text: string) => void;
  readonly onClose: () => void;
}

/**
 * The "This cannot be done" form, which asks which requirements conflict. If a known impossibility argument needs
 * exactly those, it shows that argument and offers to drop one of them.
 */
export const ImpossibilityClaimForm = ({
  draft,
  met,
  onClose,
  onDrop,
  onNamed,
  onRefuted,
}: ImpossibilityClaimFormProps) => {
  const { dropped, problem } = draft;
  const texts = problem.requirements.map(describeRequirement);
  const [picked, setPicked] = useState<readonly number[]>([]);
  const [feedback, setFeedback] = useState('');
  const [conflict, setConflict] = useState<RequirementConflict>();
  const submit = (): void => {
    const found = findConflict(problem.requirements, picked);
    const { offersHint, text } = explainWhyNoConflict(problem, picked, met);
    setConflict(found);
    if (found) onNamed(found.indices);
    else if (picked.length < 2) setFeedback('Pick at least two requirements.');
    else if (offersHint) onRefuted(text);
    else setFeedback(text);
  };
  if (conflict)
    return (
      <section className={styles['card']} aria-label="Conflict" data-tone="good">
        <h2 ref={focus} tabIndex={-1}>
          Correct: no design meets these together
        </h2>
        <p data-spoken>
          <b>{conflict.title}.</b> {conflict.argument}
        </p>
        <h3>Drop one, and meet the rest</h3>
        {conflict.indices.map((index) => (
          <button
            key={index}
            type="button"
            className={styles['choice']}
            onClick={() => onDrop(index)}
          >
            <b>Drop</b> {texts[index]}
          </button>
        ))}
        <div className={styles['buttons']}>
          <Button onClick={onClose}>Keep them all for now</Button>
        </div>
      </section>
    );
  return (
    <section className={styles['card']} aria-label="This cannot be done">
      <h2 ref={focus} tabIndex={-1}>
        Which requirements can no design meet together?
      </h2>
      {[...texts.keys()]
        .filter((index) => !dropped.includes(index))
        .map((index) => (
          <label key={index} className={styles['choice']}>
            <input
              type="checkbox"
              checked={picked.includes(index)}
              onChange={({ target: { checked } }) => {
                setFeedback('');
                setPicked(checked ? [...picked, index] : picked.filter((each) => each !== index));
              }}
            />
            {texts[index]}
          </label>
        ))}
      {feedback && <p role="alert">{feedback}</p>}
      <div className={styles['buttons']}>
        <Button large variant="accent" onClick={submit}>
          These conflict
        </Button>
        <Button large onClick={onClose}>
          Cancel
        </Button>
      </div>
    </section>
  );
};

interface DroppedRequirementsProps {
  readonly draft: DesignDraft;
  readonly onChange: (dropped: readonly number[]) => void;
}

/**
 * Shows, for each dropped requirement, the argument why it conflicts with others. The learner can swap the last dropped
 * requirement for another in the same conflict.
 */
export const DroppedRequirements = ({
  draft: { dropped, problem },
  onChange,
}: DroppedRequirementsProps) => {
  const { requirements } = problem;
  const earlier = dropped.slice(0, -1);
  const conflicts = explainDrops(requirements, dropped);
  const canSwap = (index: number): boolean =>
    index !== dropped.at(-1) &&
    findOpenConflicts(requirements, earlier).some(({ indices }) => indices.includes(index));
  return conflicts.map(({ argument, indices, title }, number) => (
    <details key={indices.join()} className={styles['card']}>
      <summary>Why one had to go: {title}</summary>
      <p>{argument}</p>
      {number === earlier.length &&
        requirements.map(
          (requirement, index) =>
            indices.includes(index) &&
            canSwap(index) && (
              <button
                // biome-ignore lint/suspicious/noArrayIndexKey: requirements are identified by their index
                key={index}
                type="button"
                className={styles['choice']}
                onClick={() => onChange([...earlier, index])}
              >
                <b>Drop instead</b> {describeRequirement(requirement)}
              </button>
            ),
        )}
    </details>
  ));
};
