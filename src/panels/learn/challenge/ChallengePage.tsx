import { useEffect, useState } from 'react';
import { challengeAddress, type LinkedChallenge } from '../../../course/challenges/address.ts';
import { storyToAnswerFirst } from '../../../session/course/story-first.ts';
import { Button } from '../../../ui/Button.tsx';
import { useArrangement } from '../../common/use-arrangement.ts';
import { TopBar } from '../../shell/top-bar/TopBar.tsx';
import layout from '../design/Design.module.css';
import styles from './Challenge.module.css';
import { ChallengePlayer, type ChallengeProps } from './ChallengePlayer.tsx';

/** The page of one challenge. */
export const ChallengePage = (props: ChallengeProps) => {
  const { challenge, isPresenting } = props;
  const isWide = useArrangement() === 'wide';
  const title = challenge.scenario.title ?? 'Challenge';
  useEffect(() => {
    document.title = `${title} · Quorate`;
  }, [title]);
  const [confirmed, confirm] = useState<LinkedChallenge | null>(null);
  const storyAddress = challenge !== confirmed ? storyToAnswerFirst(challenge) : null;
  return (
    <div
      className={layout['page']}
      data-wide={isWide}
      data-mode={isPresenting ? 'presenting' : 'full'}
    >
      {!isPresenting && (
        <TopBar helpPage="course/challenges" actions={<a href="#/challenges">Challenges</a>}>
          <h1 className={styles['title']}>
            {title} <small>{challenge.protocol.title}</small>
          </h1>
        </TopBar>
      )}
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
      {storyAddress === null && (
        <ChallengePlayer
          key={challengeAddress(challenge.id ?? challenge.scenario, challenge.moves)}
          {...props}
        />
      )}
    </div>
  );
};
