import type { ReactNode } from 'react';
import { playbackCommands } from '../../../session/commands/playback.ts';
import type { DesignRunOnStage } from '../../../session/design/workbench.ts';
import { nextFreePlayStepOf } from '../../../session/free-play/next-step.ts';
import { playWhatIfTrial } from '../../../session/free-play/play-case.ts';
import type { ViewCommandHandlers } from '../../../session/page/controls.ts';
import { type SessionState, useSession } from '../../../session/store.ts';
import { Button } from '../../../ui/Button.tsx';
import { RequestWaitView } from '../../inspect/wait/RequestWaitView.tsx';
import { PlayButton, SimulatedTimeDisplay } from '../../run/playback/playback-controls.tsx';
import styles from './Design.module.css';

const hasEnded = ({ run }: SessionState): boolean =>
  run !== null && !['phase', 'outcome'].includes(nextFreePlayStepOf(run).kind);

/**
 * Returns the keyboard handlers for watching one of a design's test runs. Stepping past either end of the run returns
 * to the design.
 */
export const watchedRunKeyHandlers = (
  { session, trial }: DesignRunOnStage,
  onReturn: () => void,
): ViewCommandHandlers => ({
  toggle: session.toggle,
  back: () =>
    session.playback.theRun().nowMicros <= trial.faultAtMicros
      ? onReturn()
      : session.previousMoment(),
  next: () => (hasEnded(session.store.getState()) ? onReturn() : session.nextMoment()),
  undo: onReturn,
});

interface WatchedRunControlsProps {
  readonly watched: DesignRunOnStage;
  readonly onReturn: () => void;
}

/** The buttons that step through one of a design's test runs, or return to the design. */
export const WatchedRunControls = ({ onReturn, watched }: WatchedRunControlsProps) => {
  const { protocol, session, trial } = watched;
  const isOver = useSession(hasEnded);
  return (
    <>
      <Button large tip="Back" shortcut={playbackCommands.back} onClick={session.previousMoment}>
        Back
      </Button>
      <Button
        large
        className={styles['next'] ?? ''}
        data-main-action
        onClick={() => (isOver ? playWhatIfTrial(session, protocol, trial) : session.nextMoment())}
      >
        {isOver ? 'Watch again' : 'Next'}
      </Button>
      <Button large variant="accent" onClick={onReturn}>
        Back to my design
      </Button>
    </>
  );
};

const LastWait = () =>
  useSession(hasEnded) && (
    <div className={styles['wait']}>
      <RequestWaitView />
    </div>
  );

interface DesignRunStageProps {
  readonly stage: ReactNode;
  readonly timeline: ReactNode;
  /**
   * If true, the diagram of the last request's wait covers the stage when the run ends. It is used where there is no
   * room beside the stage.
   */
  readonly endsOnWait: boolean;
  /** The buttons that follow the timeline. */
  readonly children: ReactNode;
}

/** The simulator's stage and timeline, which show the session of the nearest enclosing `SessionProvider`. */
export const DesignRunStage = ({ children, endsOnWait, stage, timeline }: DesignRunStageProps) => (
  <>
    <div className={styles['stage']}>
      {stage}
      {endsOnWait && <LastWait />}
    </div>
    <section className={styles['foot']} aria-label="Time">
      <PlayButton />
      <SimulatedTimeDisplay />
      <div className={styles['timeline']}>{timeline}</div>
      {children}
    </section>
  </>
);
