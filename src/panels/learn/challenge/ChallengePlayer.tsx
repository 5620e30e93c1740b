import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { challengeAddress, type LinkedChallenge } from '../../../course/challenges/address.ts';
import { builtInChallenges } from '../../../course/challenges/entries.ts';
import { challengeKey } from '../../../course/work.ts';
import { type Attempt, createAttempt } from '../../../session/challenge/attempt.ts';
import { createAttemptView } from '../../../session/challenge/view.ts';
import { useCourseContext } from '../../../session/course/context.ts';
import { loadResult, recordChallenge } from '../../../session/course/results.ts';
import { SessionProvider } from '../../../session/store.ts';
import { useAuthoring } from '../../../session/story/authoring.ts';
import { lockQuestions } from '../../../session/story/lock-questions.ts';
import { isChanged } from '../../../sim/changes/changes.ts';
import { Button } from '../../../ui/Button.tsx';
import { Chip } from '../../../ui/Chip.tsx';
import { useReducedMotion } from '../../../ui/use-reduced-motion.ts';
import { ChangedLine } from '../../common/ChangedLine.tsx';
import { CopyLink } from '../../common/CopyLink.tsx';
import { openRun } from '../../common/open-run.ts';
import { useArrangement } from '../../common/use-arrangement.ts';
import { briefingOf, describeMove, recentEvents, scoreText } from './attempt-text.ts';
import styles from './Challenge.module.css';
import { ChangedListing } from './ChangedListing.tsx';
import { editChallenge } from './edit-challenge.ts';
import { Hints } from './Hints.tsx';
import { MoveControls } from './MoveControls.tsx';
import { Outcome } from './Outcome.tsx';
import { useAttemptKeyboard } from './use-attempt-keyboard.ts';

const resumeAttempt = (challenge: LinkedChallenge): Attempt => {
  const source = challenge.id ?? challenge.scenario;
  const stored = useAuthoring.getState().isAuthoring ? null : loadResult(challengeKey(source));
  return createAttempt(
    challenge,
    challenge.moves.length > 0 ? challenge.moves : (stored?.moves ?? []),
    (moves, hasWon) => recordChallenge(source, moves, hasWon),
  );
};

const History = ({ attempt }: { readonly attempt: Attempt }) => {
  const { game, moves, position, skipped } = useStore(attempt.store);
  const labels = moves.map((move) => describeMove(game.run, move));
  const events = recentEvents(game.run);
  return (
    <>
      {moves.length > 0 && <h2>Moves</h2>}
      <ol className={styles['moves']}>
        {labels.map((move, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the same move can be made twice
          <li key={index} data-undone={index >= position}>
            <button
              type="button"
              aria-current={index === position - 1}
              onClick={() => attempt.goTo(index + 1)}
            >
              {skipped.includes(index) ? (
                <s>
                  {move}
                  <span className="unseen"> (skipped)</span>
                </s>
              ) : (
                move
              )}
            </button>
          </li>
        ))}
      </ol>
      {events.length > 0 && <h2>Latest events</h2>}
      <ol className={styles['events']}>
        {events.map(({ index, text, time }) => (
          <li key={index} data-spoken={index === events[0]?.index || undefined}>
            <time translate="no">{time}</time> {text}
          </li>
        ))}
      </ol>
    </>
  );
};

interface ChallengePlayerProps {
  readonly challenge: LinkedChallenge;
  readonly stage: ReactNode;
  readonly figure: ReactNode;
}

/** A challenge in play: its goal, stage, figure and moves. */
export const ChallengePlayer = ({ challenge, stage, figure }: ChallengePlayerProps) => {
  const isAnimated = !useReducedMotion();
  const [attempt] = useState(() => resumeAttempt(challenge));
  const [view] = useState(() => createAttemptView(attempt, isAnimated));
  const { attack, error, game, moves, position } = useStore(attempt.store);
  const controls = useAttemptKeyboard(attempt);
  const isAuthoring = useAuthoring((state) => state.isAuthoring);
  const isHomework = useCourseContext(({ scope }) => scope !== '');
  const nextInCourse = useCourseContext((context) => context.next);
  const isWide = useArrangement() === 'wide';
  // A challenge continues its story's run, so it shows the outcomes.
  useEffect(() => {
    if (!isAuthoring) lockQuestions(challenge);
  }, [challenge, isAuthoring]);
  const { id, protocol, scenario } = challenge;
  const next = builtInChallenges.find((_, index) => builtInChallenges[index - 1]?.id === id);
  const figurePane = <div className={styles['figure']}>{figure}</div>;
  const listingPane = isChanged(scenario) && (
    <div className={styles['figure']}>
      <ChangedListing protocol={protocol} scenario={game.run.scenario} />
    </div>
  );
  return (
    <SessionProvider value={view}>
      <main className={styles['player']} data-wide={isWide}>
        <section className={styles['goal']} aria-label="Goal">
          <h2 data-spoken>{game.challenge.goal}</h2>
          <div className={styles['row']}>
            {game.challenge.isJudgedAtEnd && <small>At the end of the run:</small>}
            {game.conditions.map(({ isMet, text }) => (
              <Chip
                key={text}
                tone={isMet ? 'good' : 'plain'}
                mark={isMet ? '✓' : '○'}
                label={`${text}: ${isMet ? 'met' : 'not met'}`}
              >
                {text}
              </Chip>
            ))}
          </div>
        </section>
        <div className={styles['pictures']}>
          <div className={styles['stage']}>{stage}</div>
          {isWide && (listingPane || figurePane)}
        </div>
        <section className={styles['panel']} aria-label="Your moves">
          <ChangedLine />
          <p>{briefingOf(scenario)}</p>
          <div ref={controls} className={styles['controls']} tabIndex={-1}>
            {game.status === 'playing' && attack === null ? (
              <MoveControls game={game} onPlay={attempt.play} />
            ) : (
              <Outcome attempt={attempt} challenge={challenge}>
                <CopyLink
                  large
                  words="Copy solution link"
                  hashNow={() => challengeAddress(id ?? scenario, game.moves, protocol.revision)}
                />
                {isAuthoring && (
                  <Button large onClick={() => editChallenge(challenge, game)}>
                    Save as solution
                  </Button>
                )}
                {nextInCourse && <a href={nextInCourse.address}>Continue: {nextInCourse.title}</a>}
                {next && !nextInCourse && !isHomework && (
                  <a href={challengeAddress(next.id)}>Next challenge: {next.title}</a>
                )}
              </Outcome>
            )}
          </div>
          <Hints challenge={game.challenge} onShowSolution={attempt.showSolution} />
          {!isWide && listingPane}
          {(!isWide || listingPane) && figurePane}
          <History attempt={attempt} />
          <div className={styles['row']}>
            <Button
              onClick={() =>
                openRun(protocol, { scenario: game.run.scenario, atMicros: game.run.nowMicros })
              }
            >
              Open in simulator
            </Button>
            {!isHomework && (
              <Button onClick={() => editChallenge(challenge)}>Edit challenge</Button>
            )}
          </div>
        </section>
        <div className={`${styles['row']} ${styles['undo']}`}>
          {error !== null && <p role="alert">{error}</p>}
          <Button
            large
            tip="Undo the last move"
            shortcut="Ctrl+Z"
            disabled={position === 0}
            onClick={attempt.undo}
          >
            Undo
          </Button>
          <Button
            large
            tip="Redo the next move"
            shortcut="Ctrl+Shift+Z"
            disabled={position === moves.length}
            onClick={attempt.redo}
          >
            Redo
          </Button>
          <Button large disabled={position === 0} onClick={() => attempt.goTo(0)}>
            Start again
          </Button>
          <small data-spoken="on-change">
            {game.status !== 'playing' && <span className="unseen">{game.status}: </span>}
            {scoreText(game)}
          </small>
        </div>
      </main>
    </SessionProvider>
  );
};
