import { type ReactNode, useId, useMemo } from 'react';
import { useStore } from 'zustand';
import type { Game } from '../../../course/challenges/game.ts';
import type { LoadedChallenge } from '../../../course/challenges/library.ts';
import type { ChallengeAttempt } from '../../../session/challenge/attempt.ts';
import { isChanged } from '../../../sim/changes/changes.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from '../design/DesignGoalPanel.module.css';
import { moveCountText, restoredProtectionText } from './attempt-text.ts';
import { listGoalRows } from './goal-rows.ts';
import { LostAttemptExplanation } from './LostAttemptExplanation.tsx';

interface AttemptOutcomeProps {
  readonly attempt: ChallengeAttempt;
  readonly challenge: LoadedChallenge;
  /** True if the list of conditions is not visible. A loss then lists the unmet conditions itself. */
  readonly isAlone: boolean;
  /** Further actions to offer after a win. */
  readonly children: ReactNode;
}

const protectedHeadings = {
  playing: 'Replaying with the protection',
  lost: 'The protection stops your attack',
  won: 'Your attack works despite the protection',
} as const;

/**
 * A result's heading. It takes the focus, so that a screen reader announces it and the focus does not stay on a
 * disabled control.
 */
const Heading = ({
  children,
  textId,
}: {
  readonly children: ReactNode;
  readonly textId: string;
}) => (
  <h2 tabIndex={-1} data-takes-focus="always" aria-describedby={textId}>
    {children}
  </h2>
);

const Loss = ({ game, isAlone }: { readonly game: Game; readonly isAlone: boolean }) => {
  const textId = useId();
  const missed = useMemo(
    () => listGoalRows(game).filter(({ status }) => status === 'unmet'),
    [game],
  );
  return (
    <div className={styles['card']}>
      <Heading textId={textId}>Goal not reached</Heading>
      <div id={textId} hidden={!isAlone}>
        {missed.map(({ detail, text }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two conditions can have the same text
          <p key={index}>
            <b>Not met: {text}.</b> {detail}
          </p>
        ))}
      </div>
      <LostAttemptExplanation game={game} />
      <p>Undo a move or start again; both are free.</p>
    </div>
  );
};

/**
 * The result of a finished attempt, or of its replay with the protection (the rules and settings that stop the attack)
 * restored.
 */
export const AttemptOutcome = ({ attempt, challenge, children, isAlone }: AttemptOutcomeProps) => {
  const textId = useId();
  const { attack, game } = useStore(attempt.store);
  if (attack !== null) {
    return (
      <div key="replay" className={styles['card']}>
        <Heading textId={textId}>{protectedHeadings[game.status]}</Heading>
        <p id={textId}>{restoredProtectionText(challenge)}</p>
        {/* Announces the result separately, because the Orca screen reader says nothing when the focus comes from a removed button. */}
        <span hidden data-spoken>
          {protectedHeadings[game.status]}. {restoredProtectionText(challenge)}
        </span>
        <p>
          Use Undo and Next to step through the replay. Moves that are no longer possible are struck
          out.
        </p>
        <div className={styles['buttons']}>
          <Button onClick={attempt.toggleProtection}>Back to your solution</Button>
        </div>
      </div>
    );
  }
  if (game.status !== 'won') return <Loss {...{ game, isAlone }} />;
  return (
    <div className={styles['card']} data-tone="good">
      <Heading textId={textId}>Solved in {moveCountText(game)}</Heading>
      <p id={textId}>{game.challenge.explanation}</p>
      <div className={styles['buttons']}>
        {(game.challenge.protection || isChanged(challenge.scenario)) && (
          <Button variant="accent" onClick={attempt.toggleProtection}>
            Replay with protection
          </Button>
        )}
        {children}
      </div>
    </div>
  );
};
