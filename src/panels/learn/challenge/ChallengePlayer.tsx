import { type ReactNode, useEffect, useId, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { LinkedChallenge } from '../../../course/challenges/address.ts';
import type { Game } from '../../../course/challenges/game.ts';
import { challengeKey } from '../../../course/work.ts';
import { isLookaheadPending, isWaitingForNarrator } from '../../../narration/index.ts';
import {
  type ChallengeAttempt,
  createChallengeAttempt,
} from '../../../session/challenge/attempt.ts';
import { captionSince } from '../../../session/challenge/caption.ts';
import { keepMovesInAddress } from '../../../session/challenge/shared-moves.ts';
import { type AttemptSession, createAttemptSession } from '../../../session/challenge/view.ts';
import { historyCommands } from '../../../session/commands/history.ts';
import { playbackCommands } from '../../../session/commands/playback.ts';
import { loadStoredResult, recordChallenge } from '../../../session/course/results.ts';
import { shouldRecordAnswers } from '../../../session/lecture/slides.ts';
import type { ViewCommandHandlers } from '../../../session/page/controls.ts';
import { exitBeyondViewSteps } from '../../../session/page/step-key.ts';
import { SessionProvider, useSession } from '../../../session/store.ts';
import { useAuthoring } from '../../../session/story/authoring.ts';
import { lockQuestions } from '../../../session/story/lock-questions.ts';
import { isChanged } from '../../../sim/changes/changes.ts';
import { Button } from '../../../ui/Button.tsx';
import { Main } from '../../../ui/Main.tsx';
import { usePending } from '../../../ui/pending.ts';
import { TabList, tabId } from '../../../ui/TabList.tsx';
import { useReducedMotion } from '../../../ui/use-reduced-motion.ts';
import { ChangedAlgorithmNotice } from '../../common/ChangedAlgorithmNotice.tsx';
import { usePageArrangement } from '../../common/use-page-arrangement.ts';
import { useViewKeys } from '../../common/use-view-keys.ts';
import { CaptionWithMentions } from '../../run/caption/CaptionWithMentions.tsx';
import { PresentButtons } from '../../run/playback/PresentationMode.tsx';
import { PlayButton, SimulatedTimeDisplay } from '../../run/playback/playback-controls.tsx';
import { fitCaption } from '../../run/story/fit-caption.ts';
import band from '../../run/story/StoryBand.module.css';
import { ToolbarButton } from '../../run/tools/ToolbarButton.tsx';
import layout from '../design/Design.module.css';
import { AllowedMoveList } from './AllowedMoveList.tsx';
import { challengeBriefingOf, moveCountText } from './attempt-text.ts';
import styles from './Challenge.module.css';
import { ChallengeGoalPanel, ChallengeResult } from './ChallengeGoalPanel.tsx';
import { ChallengePseudocode } from './ChallengePseudocode.tsx';
import { ChallengeTopBar } from './ChallengeTopBar.tsx';

/**
 * The challenge's tabs. A phone shows one tab at a time. A wide window always shows the cluster, beside one of the
 * other three.
 */
const TABS = [
  { id: 'cluster', label: 'Cluster' },
  { id: 'goal', label: 'Goal' },
  { id: 'figure', label: 'Figures' },
  { id: 'algorithm', label: 'Algorithm' },
] as const;

type Tab = (typeof TABS)[number]['id'];

const resumeAttempt = (challenge: LinkedChallenge): ChallengeAttempt => {
  const source = challenge.id ?? challenge.scenario;
  // The stored moves are ignored while authoring or when answers are not recorded, so that a class does not see the
  // lecturer's earlier solution.
  const isFresh = useAuthoring.getState().isAuthoring || !shouldRecordAnswers();
  const stored = isFresh ? null : loadStoredResult(challengeKey(source));
  return createChallengeAttempt(
    challenge,
    challenge.moves.length > 0 ? challenge.moves : (stored?.moves ?? []),
    (moves, hasWon) => shouldRecordAnswers() && recordChallenge(source, moves, hasWon),
  );
};

/**
 * Returns the challenge's keyboard handlers. In a lecture or a slide deck, the Next and Back keys go to the
 * neighbouring item instead of stepping the challenge.
 */
const handlersOf = (attempt: ChallengeAttempt, view: AttemptSession): ViewCommandHandlers => ({
  next: () => (exitBeyondViewSteps() ?? view.next)('next'),
  back: () => (exitBeyondViewSteps() ?? view.undo)('back'),
  toggle: view.toggle,
  undo: view.undo,
  redo: attempt.redo,
});

interface CaptionProps {
  readonly view: AttemptSession;
  readonly game: Game;
  readonly briefing: string;
  readonly children: ReactNode;
}

const Caption = ({ briefing, children, game, view }: CaptionProps) => {
  const isBusy = useSession(
    ({ run }) =>
      view.isGliding() || (run !== null && (isWaitingForNarrator(run) || isLookaheadPending(run))),
  );
  usePending(isBusy);
  const text = useSession(({ mode, run }) => {
    if (
      run === null ||
      (run.nowMicros === game.startMicros && game.positionAt(run.nowMicros) === 0)
    )
      return briefing || 'Make a move on the stage, or press Next to let time pass.';
    // While time is moving, the caption may come from any earlier event, so the last caption stays until a new one
    // replaces it. When paused, only the events since the current move count.
    const isMoving = mode !== 'paused' || view.isGliding();
    const fromEvent = isMoving ? 0 : game.firstEventOfMoveAt(run.nowMicros);
    return view.caption() ?? captionSince(run, fromEvent, game.status !== 'playing');
  });
  return (
    <section className={band['band']} aria-label="Story" data-spoken>
      <div className={band['lines']}>
        <p ref={fitCaption} className={band['text']}>
          <span aria-busy={isBusy}>
            <CaptionWithMentions text={text} />
          </span>
        </p>
      </div>
      {children}
    </section>
  );
};

/**
 * A challenge, and the simulator's views that show it. Each view draws the session of the nearest enclosing
 * `SessionProvider`.
 */
export interface ChallengeProps {
  readonly challenge: LinkedChallenge;
  readonly mode: 'full' | 'presenting' | 'embedded';
  readonly stage: ReactNode;
  readonly figure: ReactNode;
  readonly timeline: ReactNode;
}

/**
 * The page on which a challenge is played. It has the caption, stage and timeline of free play, adds a goal, and offers
 * only the moves that the challenge allows.
 */
export const ChallengePlayer = ({ challenge, figure, mode, stage, timeline }: ChallengeProps) => {
  const isAnimated = !useReducedMotion();
  const [attempt] = useState(() => resumeAttempt(challenge));
  const [view] = useState(() => createAttemptSession(attempt, isAnimated));
  const { attack, error, game, moves, position } = useStore(attempt.store);
  const hasNext = useStore(view.store, view.hasNext);
  const isAuthoring = useAuthoring((state) => state.isAuthoring);
  const arrangement = usePageArrangement();
  const isWide = arrangement === 'wide';
  const [chosen, setTab] = useState<Tab>('cluster');
  const tab = isWide && chosen === 'cluster' ? 'goal' : chosen;
  const panelId = useId();
  const { protocol, scenario } = challenge;
  const isOver = game.status !== 'playing' || attack !== null;
  const showsResult = isOver && tab === 'cluster';
  // biome-ignore lint/correctness/useExhaustiveDependencies: the first tab shows the result, and the moves after Undo
  useEffect(() => setTab('cluster'), [isOver]);
  useViewKeys(
    useMemo(() => ({ handlers: handlersOf(attempt, view), cluster: view }), [attempt, view]),
  );
  useEffect(() => keepMovesInAddress(attempt), [attempt]);
  // Makes the answers to the story's questions final. The challenge continues that story's run, so it reveals the
  // correct answers.
  useEffect(() => {
    if (!isAuthoring) lockQuestions(challenge);
  }, [challenge, isAuthoring]);

  const steps = (
    <div className={`${layout['steps']} ${styles['steps']}`} data-unspoken>
      <Button
        large
        tip="Undo the last move"
        shortcut={historyCommands.undo}
        aria-disabled={position === 0}
        onClick={view.undo}
      >
        Undo
      </Button>
      <Button
        large
        variant="accent"
        tip="Go on to the next event"
        shortcut={playbackCommands.next}
        data-main-action
        aria-disabled={!hasNext}
        onClick={view.next}
      >
        Next
      </Button>
    </div>
  );
  const tabs = (
    <div className={`${layout['tabs']} ${styles['tabs']}`}>
      <TabList<Tab>
        label="Views"
        tabs={TABS.filter(({ id }) =>
          id === 'algorithm' ? isChanged(scenario) : id !== 'cluster' || !isWide,
        )}
        active={tab}
        panelId={panelId}
        onChange={setTab}
      />
    </div>
  );
  const panel = { id: panelId, role: 'tabpanel', 'aria-labelledby': tabId(panelId, tab) };
  return (
    <>
      {mode === 'full' && <ChallengeTopBar {...{ attempt, challenge, view }} />}
      <SessionProvider value={view}>
        <Main className={`${layout['main']} ${styles['player']}`} data-layout={arrangement}>
          <Caption {...{ game, view }} briefing={challengeBriefingOf(scenario)}>
            {isWide && steps}
          </Caption>
          {!isWide && tabs}
          <div className={`${layout['body']} ${styles['body']}`}>
            <div
              className={`${layout['workspace']} ${styles['workspace']}`}
              hidden={!isWide && tab !== 'cluster'}
              {...(tab === 'cluster' && panel)}
            >
              <div className={showsResult ? 'unseen' : styles['task']}>
                <h2 data-spoken>{game.challenge.goal}</h2>
                <ChangedAlgorithmNotice isBadge />
                <small data-spoken="on-change">
                  {isOver && attack === null && <span className="unseen">{game.status}: </span>}
                  {moveCountText(game)}
                </small>
              </div>
              <div className={`${layout['stage']} ${styles['stage']}`}>
                {stage}
                {error !== null && (
                  <p className={styles['error']} role="alert">
                    {error}
                  </p>
                )}
              </div>
              {showsResult ? (
                <div className={styles['result']}>
                  <ChallengeResult {...{ attempt, challenge }} isAlone />
                </div>
              ) : (
                <AllowedMoveList {...{ game, view }} />
              )}
            </div>
            <div className={`${layout['side']} ${styles['side']}`} hidden={tab === 'cluster'}>
              {isWide && tabs}
              <div className={layout['panel']} {...(tab !== 'cluster' && panel)}>
                <div className={layout['panel']} hidden={tab !== 'goal'}>
                  <ChallengeGoalPanel {...{ attempt, challenge }} />
                </div>
                {tab === 'figure' && figure}
                {tab === 'algorithm' && (
                  <ChallengePseudocode protocol={protocol} scenario={game.run.scenario} />
                )}
              </div>
            </div>
          </div>
          <section className={`${layout['foot']} ${styles['time']}`} aria-label="Time">
            <PlayButton />
            <SimulatedTimeDisplay />
            <div className={layout['timeline']}>{isWide && timeline}</div>
            <ToolbarButton
              variant="bare"
              tip="Redo the next move"
              shortcut={historyCommands.redo}
              disabled={position === moves.length}
              onClick={attempt.redo}
            >
              Redo
            </ToolbarButton>
            <ToolbarButton variant="bare" disabled={position === 0} onClick={() => attempt.goTo(0)}>
              Start again
            </ToolbarButton>
            {mode === 'presenting' && <PresentButtons />}
          </section>
          {!isWide && steps}
        </Main>
      </SessionProvider>
    </>
  );
};
