import { useEffect, useState } from 'react';
import type { LinkedChallenge } from '../../../course/challenges/address.ts';
import { storyToAnswerFirst } from '../../../session/course/story-first.ts';
import { Button } from '../../../ui/Button.tsx';
import { usePageArrangement } from '../../common/use-page-arrangement.ts';
import layout from '../design/Design.module.css';
import styles from './Challenge.module.css';
import { ChallengePlayer, type ChallengeProps } from './ChallengePlayer.tsx';
import { ChallengeTopBar } from './ChallengeTopBar.tsx';

/** The page of one challenge. */
export const ChallengePage = (props: ChallengeProps) => {
  const { challenge, mode } = props;
  const isWide = usePageArrangement() === 'wide';
  const title = challenge.scenario.title ?? 'Challenge';
  useEffect(() => {
    document.title = `${title} · Quorate`;
  }, [title]);
  const [confirmed, confirm] = useState<LinkedChallenge | null>(null);
  // Each link that opens gets a fresh attempt, even one that the page has opened before.
  const [opening, setOpening] = useState({ challenge, number: 0 });
  if (opening.challenge !== challenge) setOpening({ challenge, number: opening.number + 1 });
  const storyAddress = challenge !== confirmed ? storyToAnswerFirst(challenge) : null;
  return (
    <div className={layout['page']} data-wide={isWide} data-mode={mode}>
      {storyAddress !== null && mode === 'full' && <ChallengeTopBar challenge={challenge} />}
      {storyAddress !== null && (
        <main className={styles['warning']}>
          <p>
            This challenge shows how its story ends.{' '}
            <a href={storyAddress}>Answer the story’s questions first</a>, because answers given
            afterwards earn no points.
          </p>
          <Button large onClick={() => confirm(challenge)}>
            Play anyway
          </Button>
        </main>
      )}
      {storyAddress === null && <ChallengePlayer key={opening.number} {...props} />}
    </div>
  );
};
