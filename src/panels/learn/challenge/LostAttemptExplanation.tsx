import { useMemo } from 'react';
import type { Game } from '../../../course/challenges/game.ts';
import { listKeyEvents } from '../../../course/challenges/misses/key-events.ts';
import { formatTime } from '../../../kit/presentation/words.ts';
import styles from './Challenge.module.css';

/** The actions and steps that decided a lost attempt, with their times. */
export const LostAttemptExplanation = ({ game }: { readonly game: Game }) => {
  const events = useMemo(() => listKeyEvents(game), [game]);
  return (
    events.length > 0 && (
      <ol className={styles['account']} aria-label="What happened in your run">
        {events.map(({ atMicros, index, isDeciding, text }) => (
          <li key={index}>
            <small>{formatTime(atMicros)}</small>{' '}
            {isDeciding ? <strong>{text}</strong> : <span>{text}</span>}
          </li>
        ))}
      </ol>
    )
  );
};
