import { useStore } from 'zustand';
import { MARKS } from '../../../hunt/role-play/marks.ts';
import type { ServerKnowledgeAtDecision } from '../../../session/role-play/knowledge.ts';
import { feedbackOf } from '../../../session/role-play/page-text.ts';
import type { RolePlayController, RolePlayState } from '../../../session/role-play/player.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { VariableBoxes } from '../../inspect/variables/VariableBoxes.tsx';
import { VariableRows } from '../../inspect/variables/VariableRows.tsx';
import styles from './RolePlay.module.css';

interface ServerKnowledgeProps {
  readonly knowledge: ServerKnowledgeAtDecision;
  readonly isBrief: boolean;
  readonly hasChosen: boolean;
}

/**
 * Shows what the user's server knows when it decides: its input, and its variables before the step. They do not change
 * while the consequences of the choice play.
 */
export const ServerKnowledge = ({ hasChosen, isBrief, knowledge }: ServerKnowledgeProps) => {
  const { fields, input, keyVariables, role, server, variables } = knowledge;
  const now = isBrief ? role : `${role} · This is all you know`;
  return (
    <section
      className={styles['knowledge']}
      aria-label="What you know"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
      tabIndex={0}
    >
      <h2>
        You are <span translate="no">{server}</span>{' '}
        <small>{hasChosen ? 'What you knew then' : now}</small>
      </h2>
      <div className={styles['input']}>
        <h3>
          {input.heading} <b translate="no">{input.name}</b> {input.rest}
        </h3>
        {fields.length > 0 && <VariableRows rows={fields} />}
      </div>
      <VariableBoxes view={isBrief ? keyVariables : variables} />
    </section>
  );
};

/**
 * The options of a decision. They stay enabled after a choice, so that a user who was right can still see what a wrong
 * option breaks.
 */
export const DecisionOptions = ({ player }: { readonly player: RolePlayController }) => {
  const { index: number, question, shown, tried } = useStore(player.store);
  return (
    <section
      className={styles['options']}
      aria-label="Your choice"
      data-spoken={shown === null || undefined}
    >
      <h2
        key={shown === null ? number : 'answered'}
        tabIndex={-1}
        data-takes-focus={shown === null ? 'always' : undefined}
      >
        What do you do?
      </h2>
      <ol>
        {question.decision.options.map((option, index) => {
          const result = tried.find((each) => each.option === option);
          const mark = result && MARKS[result.kind];
          return (
            <li key={option.label}>
              <kbd className="unseen">{index + 1}</kbd>
              <button
                type="button"
                data-result={mark?.tone}
                aria-description={result?.heading}
                aria-pressed={shown?.option === option}
                aria-keyshortcuts={`${index + 1}`}
                onClick={() => player.chooseAt(index)}
              >
                <i aria-hidden="true">{mark?.sign ?? index + 1}</i>
                {option.label}
              </button>
            </li>
          );
        })}
      </ol>
    </section>
  );
};

/** Says how the choice led to its result. */
export const DecisionFeedback = (state: RolePlayState) => {
  const feedback = feedbackOf(state);
  return (
    feedback && (
      <p
        className={styles['feedback']}
        data-due={feedback.isDue}
        data-spoken={feedback.isDue || undefined}
      >
        <b>{feedback.lead}</b> <SentenceWithValues text={feedback.text} />
      </p>
    )
  );
};
