import { actionsToStopTime, nextByHandMoveOf } from '../../narration/by-hand.ts';
import { hasLaterAction, loadNarrator, nextStopTimeMicros } from '../../narration/index.ts';
import { runOptions } from '../../scenario/run-options.ts';
import { findStandstill } from '../../sim/run/by-hand.ts';
import type { InterventionRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { currentBranch } from '../branches/branches.ts';
import { withLoadedModule } from '../free-play/start-again.ts';
import { pageLayoutActions } from '../page/layout.ts';
import type { Session } from '../store.ts';
import { byHandUnavailableReason } from './mode.ts';

/** Stops time, so that the user delivers the messages and fires the timers. */
export const enterByHandMode = (session: Session): void => {
  const reason = byHandUnavailableReason(session.limits, session.store.getState());
  if (reason !== null) {
    session.playback.refuse(`By hand is not available here, because ${reason}.`, 'stage');
    return;
  }
  session.pause();
  withLoadedModule(
    session,
    () => loadNarrator(session.playback.theRun().protocol),
    () => {
      pageLayoutActions.showOnPhone('stage');
      const run = session.playback.theRun();
      if (!run.world.isByHand) session.interveneAll(actionsToStopTime(run));
    },
  );
};

/** Lets the timers run and the waiting messages go on. */
export const leaveByHandMode = (session: Session): void => {
  const { isByHand } = session.playback.theRun().world;
  if (session.intervene({ kind: 'release' }) && isByHand) session.play();
};

/** Plays the next recorded move or, if there is none, takes the move that the main button suggests. */
export const takeNextByHandMove = (session: Session): void => {
  const run = session.playback.theRun();
  if (nextStopTimeMicros(run) !== null) {
    session.nextMoment();
    return;
  }
  const move = nextByHandMoveOf(run);
  if (move === null) session.playback.tell('No message or timer waits. Send a request.');
  else session.intervene(move.action);
};

/** Returns true if clients' messages also wait to be delivered by hand, at the run's current position. */
export const areClientMessagesHeld = (run: Run): boolean =>
  'clients' in (findStandstill(run, run.eventCount)?.entry.intervention ?? {});

/** Makes clients' requests and replies wait too, or arrive at once. */
export const setClientMessagesHeld = (session: Session, isOn: boolean): void =>
  void session.intervene({ kind: 'hold', byHand: true, ...(isOn && { clients: true }) });

/**
 * If a run's last move is a crash, returns the actions that dropped the crashed server's messages. Otherwise returns
 * none.
 */
export const listMessagesDroppedByCrash = (run: Run): readonly InterventionRecord[] => {
  const { interventions } = run;
  const move = interventions.filter(({ atMicros }) => atMicros === interventions.at(-1)?.atMicros);
  return move.at(-1)?.entry.intervention.kind === 'kill' && !hasLaterAction(run)
    ? move.filter(({ entry }) => entry.intervention.kind === 'drop')
    : [];
};

/**
 * Removes the drops that accompanied the last crash, as an undoable edit, so that the messages can arrive after the
 * crash.
 */
export const restoreMessagesDroppedByCrash = (session: Session): void => {
  const run = session.playback.theRun();
  const drops = listMessagesDroppedByCrash(run).map(({ entry }) => entry);
  const script = run.scenario.script.filter((entry) => !drops.includes(entry));
  session.replaceRun(
    Run.start(run.protocol, { ...run.scenario, script }, runOptions),
    { atMicros: run.nowMicros, eventCount: null },
    currentBranch(session.store.getState().tree),
  );
};
