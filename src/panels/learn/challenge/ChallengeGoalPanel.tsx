import { useMemo } from 'react';
import { useStore } from 'zustand';
import { challengeAddress, type LinkedChallenge } from '../../../course/challenges/address.ts';
import { builtInChallenges } from '../../../course/challenges/entries.ts';
import { challengeKey } from '../../../course/work.ts';
import type { ChallengeAttempt } from '../../../session/challenge/attempt.ts';
import { useCourseContext, useIsHomework } from '../../../session/course/context.ts';
import { useAuthoring } from '../../../session/story/authoring.ts';
import { formatTime } from '../../../session/text/format.ts';
import { Button } from '../../../ui/Button.tsx';
import { ProtocolLinks } from '../../common/ProtocolLinks.tsx';
import goal from '../design/DesignGoalPanel.module.css';
import { RequirementList } from '../design/RequirementList.tsx';
import { AttemptOutcome } from './AttemptOutcome.tsx';
import { challengeBriefingOf, describeChallengeMove } from './attempt-text.ts';
import styles from './Challenge.module.css';
import { ChallengeHints } from './ChallengeHints.tsx';
import { editChallenge } from './edit-challenge.ts';
import { listGoalRows } from './goal-rows.ts';

const History = ({ attempt }: { readonly attempt: ChallengeAttempt }) => {
  const { game, moves, position, skipped } = useStore(attempt.store);
  return (
    <ol className={styles['moves']} aria-label="Your moves">
      {moves.map((move, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the same move can be made twice
        <li key={index} data-undone={index >= position} data-skipped={skipped.includes(index)}>
          <button
            type="button"
            aria-current={index === position - 1}
            onClick={() => attempt.goTo(index + 1)}
          >
            {describeChallengeMove(game.run, move)}
            {skipped.includes(index) && <span className="unseen"> (skipped)</span>}
          </button>
        </li>
      ))}
    </ol>
  );
};

interface ChallengeGoalPanelProps {
  readonly attempt: ChallengeAttempt;
  readonly challenge: LinkedChallenge;
}

interface ChallengeResultProps extends ChallengeGoalPanelProps {
  /** True if the result is shown without the list of conditions, so that a loss must name the unmet ones itself. */
  readonly isAlone?: boolean;
}

/** The outcome of an attempt. After a win it links to the next item of the course, or to the next challenge. */
export const ChallengeResult = ({ attempt, challenge, isAlone = false }: ChallengeResultProps) => {
  const { game } = useStore(attempt.store);
  const isAuthoring = useAuthoring((state) => state.isAuthoring);
  const isHomework = useIsHomework(challengeKey(challenge.id ?? challenge.scenario));
  const nextInCourse = useCourseContext((context) => context.next);
  const { id } = challenge;
  const next = builtInChallenges.find((_, index) => builtInChallenges[index - 1]?.id === id);
  return (
    <AttemptOutcome {...{ attempt, challenge, isAlone }}>
      {isAuthoring && (
        <Button onClick={() => editChallenge(challenge, game)}>Save as solution</Button>
      )}
      {nextInCourse && <a href={nextInCourse.address}>Continue: {nextInCourse.title}</a>}
      {next && !nextInCourse && !isHomework && (
        <a href={challengeAddress(next.id)}>Next challenge: {next.title}</a>
      )}
    </AttemptOutcome>
  );
};

/**
 * A challenge's Goal tab: the winning conditions and whether each is met, the outcome, the hints and the moves so far.
 */
export const ChallengeGoalPanel = ({ attempt, challenge }: ChallengeGoalPanelProps) => {
  const { attack, game, moves, reached } = useStore(attempt.store);
  const rows = useMemo(() => listGoalRows(game, reached), [game, reached]);
  const { protocol, scenario } = challenge;
  const { deadlineMicros, run } = game;
  return (
    <div className={goal['goal']}>
      <RequirementList rows={rows} />
      {(game.status !== 'playing' || attack !== null) && (
        <ChallengeResult {...{ attempt, challenge }} />
      )}
      <p className={goal['note']}>
        {moves.length > 0 && challengeBriefingOf(scenario)}{' '}
        {run.world.isHolding
          ? 'Messages are held: click one to deliver it. Hints and Undo are free.'
          : `You can make moves until ${formatTime(deadlineMicros)}. Waiting, hints and Undo are free.`}
      </p>
      <ChallengeHints
        challenge={game.challenge}
        workKey={challengeKey(challenge.id ?? challenge.scenario)}
        onShowSolution={attempt.showSolution}
      />
      {moves.length > 0 && <History attempt={attempt} />}
      <ProtocolLinks ids={[protocol.id]} />
    </div>
  );
};
