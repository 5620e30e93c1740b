import { hasLaterAction, isForecasting } from '../../narration/index.ts';
import { listMovable, type MovableAction, suggestDirection } from '../../narration/moments.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { backgroundQueue, type Queue } from '../../workers/queue.ts';
import type { StoryEditor } from '../corrections/state.ts';
import { useCourseContext } from '../course/context.ts';
import { shownSlide } from '../lecture/slides.ts';
import { usePageLayout } from '../page/layout.ts';
import { hasEnded } from '../safeguards/shown.ts';
import type { Session, SessionState } from '../store.ts';
import { holdAction } from './hold.ts';
import { createRulers, type Rulers } from './rulers.ts';
import type { Invitation } from './state.ts';

/** Each notch replays the run from its start. */
const MAX_EVENTS = 10_000;
/** Bounds the work that nobody has asked for. */
const MAX_SEARCHED_FAULTS = 5;

/** What is known about the actions of one scenario. */
interface Followed {
  readonly scenario: Scenario;
  readonly editor: StoryEditor | null;
  readonly actions: readonly MovableAction[];
  readonly rulers: Rulers;
  /** Undefined until the search for one begins. */
  invitation?: Invitation | null;
}

/** Returns the run if it is one short run of a single cluster, outside labs and homework. */
const editableRunOf = ({ companion, route, run }: SessionState): Run | null =>
  run !== null &&
  route.kind === 'run' &&
  companion === null &&
  useCourseContext.getState().scope === '' &&
  run.records.length <= MAX_EVENTS
    ? run
    : null;

/** An invitation waits until Play rests. A slide or an embed shows only what its author chose. */
const mayInvite = ({ compared, held, mode, pendingSeek }: SessionState, run: Run): boolean =>
  held === null &&
  compared === null &&
  pendingSeek === null &&
  mode !== 'scrubbing' &&
  !usePageLayout.getState().isEmbedded &&
  shownSlide() === undefined &&
  !hasLaterAction(run) &&
  !isForecasting(run) &&
  hasEnded(run);

/** Finds the latest fault whose band varies. */
const findInvitation = async ({ actions, rulers }: Followed): Promise<Invitation | null> => {
  const faults = actions.filter(({ kind }) => kind === 'fault').slice(-MAX_SEARCHED_FAULTS);
  for (const action of faults.reverse()) {
    // A failure is shown only to a user who picks the action up.
    const direction = await rulers.load(action, 'idle').then(suggestDirection, () => null);
    if (direction) return { action, text: `${action.name}: what if ${direction}?` };
  }
  return null;
};

/** Keeps a session's `movable` up to date. Returns a function that stops this. */
export const followMovable = (session: Session, queue: Queue = backgroundQueue): (() => void) => {
  const { store } = session;
  let followed: Followed | null = null;

  const pickUp = (chosen?: MovableAction): void => {
    store.getState().held?.keep();
    if (followed === null) return;
    const { actions, invitation, rulers } = followed;
    // Ending a hold can change the script, and so the indices.
    const action = chosen
      ? actions.find(({ atMicros, name }) => atMicros === chosen.atMicros && name === chosen.name)
      : (invitation?.action ?? actions.findLast(({ kind }) => kind === 'fault') ?? actions.at(-1));
    if (action) holdAction(session, action, rulers.load(action, 'requested'));
  };
  const invite = async (target: Followed): Promise<void> => {
    target.invitation = null;
    target.invitation = await findInvitation(target);
    if (target === followed) update();
  };
  const follow = (run: Run | null): void => {
    const editor = store.getState().ownWords?.editor ?? null;
    if (run?.scenario === followed?.scenario && editor === followed?.editor) return;
    followed?.rulers.cancel();
    followed = null;
    if (run === null) return;
    const played = editor?.asFreePlay(run.scenario) ?? run.scenario;
    followed = {
      scenario: run.scenario,
      editor,
      actions: listMovable(run.protocol, played),
      rulers: createRulers(queue, played),
    };
  };
  const update = (): void => {
    const state = store.getState();
    const run = editableRunOf(state);
    follow(run);
    if (run === null || !followed?.actions.length) {
      if (state.movable !== null) store.setState({ movable: null });
      return;
    }
    const isResting = followed.editor === null && mayInvite(state, run);
    if (isResting && followed.invitation === undefined && !session.dropsFrames())
      void invite(followed);
    const { actions } = followed;
    const invitation = (isResting && followed.invitation) || null;
    if (actions !== state.movable?.actions || invitation !== state.movable.invitation)
      store.setState({ movable: { actions, invitation, pickUp } });
  };

  const subscriptions = [store.subscribe(update), useCourseContext.subscribe(update)];
  update();
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe();
    store.getState().held?.keep();
    follow(null);
    store.setState({ movable: null });
  };
};
