import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { answerOf, MARKS } from '../../../hunt/role-play/marks.ts';
import type { ChoiceWithOutcome, RolePlayController } from '../../../session/role-play/player.ts';
import type { Decision } from '../../../sim/protocol/role-play.ts';
import { Button } from '../../../ui/Button.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import styles from './RolePlay.module.css';

interface FirstChoicesSummaryProps {
  readonly player: RolePlayController;
  /** Further buttons for the last row. */
  readonly children: ReactNode;
}

interface CardProps {
  readonly decision: Decision;
  readonly first: ChoiceWithOutcome | 'revealed' | null | undefined;
}

/** Explains the user's first choice at a decision, and names the correct choice if it differs. */
const Explanation = ({ decision, first }: CardProps) => {
  const answer = answerOf(decision)?.label;
  if (!first || first === 'revealed')
    return (
      <>
        <b>{first ? `Answer shown: ${answer}` : 'Not tried yet'}</b>{' '}
        <span>
          <SentenceWithValues text={first ? decision.reason : decision.scene} />
        </span>
      </>
    );
  const { sign, tone } = MARKS[first.kind];
  return (
    <>
      <b data-result={tone}>
        <span aria-hidden="true">{sign}</span> {first.option.label}: {first.heading}
      </b>{' '}
      <span>
        <SentenceWithValues text={first.feedback || decision.reason} />
      </span>{' '}
      {decision.isFreeChoice && <b>Either choice is correct, so this one is not counted.</b>}
      {!decision.isFreeChoice && first.kind !== 'correct' && <b>Correct choice: {answer}</b>}
    </>
  );
};

/** The end of a role play: the first choice at each decision, what came of it, and why. */
export const FirstChoicesSummary = ({ children, player }: FirstChoicesSummaryProps) => {
  const { firstChoices } = useStore(player.store);
  const { firstIndex, lastIndex } = player.span();
  return (
    <section
      className={styles['ending']}
      aria-label="Your first choices"
      tabIndex={-1}
      data-takes-focus="always"
    >
      <ol>
        {player.decisions.map((decision, index) => {
          const first = firstChoices[index];
          if (!first && (index < firstIndex || index > lastIndex)) return null;
          return (
            <li key={decision.title}>
              <button type="button" onClick={() => player.ask(index)}>
                <small>
                  Decision {index + 1} · {decision.title}
                </small>{' '}
                <Explanation {...{ decision, first }} />
              </button>
            </li>
          );
        })}
      </ol>
      <footer>
        <Button large onClick={player.restart}>
          Start again
        </Button>
        {children}
      </footer>
    </section>
  );
};
