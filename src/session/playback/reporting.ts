import type { StoreApi } from 'zustand';
import type { Run } from '../../sim/run/run.ts';
import { endsRunEarly, ScenarioError } from '../../sim/scenario/errors.ts';
import type { ErrorPlacement, SessionState } from '../state.ts';
import { describeLatestOutcome } from '../text/announcements.ts';

import type { TrajectoryPublisher } from './trajectory-publisher.ts';

/**
 * Creates the functions that notify the store's subscribers of changes to the run. `onChange` is called first for any
 * change that does not come from Play.
 */
export const createRunChangeNotifier = (
  { getState: get, setState: set }: StoreApi<SessionState>,
  steering: TrajectoryPublisher,
  onChange: (run: Run | null) => void,
) => {
  /** The event count at the last revision. */
  let shownEvents = 0;

  /** Stores a description of an event, which screen readers and the caption use if they have nothing better. */
  const announce = (announcement: string): void => set({ announcement });

  /** Reports the outcome of a user action. */
  const tell = (text: string, isShown = true): void =>
    set({ announcement: text, note: { text, isShown } });

  /**
   * Makes every view read the run again, together with a change of the state if one is given. A run is mutable, so
   * the store cannot tell by itself that the run, or something computed from it, has changed.
   */
  const redraw = (change: Partial<SessionState> = {}): void =>
    set({ ...change, revision: get().revision + 1 });

  const showEvents = (change: Partial<SessionState>): void => {
    shownEvents = get().run?.eventCount ?? 0;
    redraw({ upcoming: steering.upcoming, ...change });
  };

  /** Notifies subscribers of a change other than normal playback. */
  const publishChange = (change: Partial<SessionState> = {}): void => {
    onChange(change.run ?? get().run);
    showEvents(change);
  };

  /** Notifies subscribers of any new events that Play has reached, and of the messages about to be sent. */
  const showPlayed = (): void => {
    const { run, upcoming } = get();
    if (run !== null && run.eventCount !== shownEvents) {
      const moment = describeLatestOutcome(run, shownEvents);
      showEvents(moment === null ? {} : { announcement: moment });
    } else if (upcoming !== steering.upcoming) set({ upcoming: steering.upcoming });
  };

  /** Shows why an action was refused. Stage errors also appear as a notice, since a story keeps its caption. */
  const refuse = (text: string, place: ErrorPlacement, cause?: unknown): void => {
    set({ actionError: { text, place, cause } });
    if (place === 'stage') tell(text);
    else announce(text);
  };

  /** Shows an error at `place`, and rethrows it unless it is a ScenarioError. */
  const showError = (error: unknown, place: ErrorPlacement): void => {
    if (error instanceof ScenarioError) {
      const { run } = get();
      if (run && place === 'transport' && endsRunEarly(error)) {
        const { eventCount, scenario } = run;
        set({ failedAt: { eventCount, run, scenario, text: error.what } });
      }
      refuse(`${error.what} ${error.remedy}`, place, error.cause);
      return;
    }
    const text =
      'The simulation stopped because of an internal error. Rewind, or open another story.';
    refuse(text, place);
    throw error;
  };

  return { announce, tell, redraw, showEvents, publishChange, showPlayed, refuse, showError };
};

export type RunChangeNotifier = ReturnType<typeof createRunChangeNotifier>;
