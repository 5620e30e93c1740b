import { messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { AllowedStageMoves } from '../challenge/limits.ts';
import type { SessionState } from '../state.ts';
import { isStory } from '../story/story-state.ts';

/**
 * Returns true if the page shows the controls of By hand mode, in which the user delivers each message. A story keeps
 * its own captions and buttons.
 */
export const isDrivenByHand = (run: Run | null): boolean =>
  run?.world.isByHand === true && !isStory(run.scenario);

/** Returns the reason why By hand mode is unavailable in a session, or null if it is available. */
export const byHandUnavailableReason = (
  limits: AllowedStageMoves | null,
  { companion }: SessionState,
): string | null => {
  if (limits !== null) return 'a challenge has its own moves';
  return companion === null ? null : 'the two clusters send different messages';
};

/**
 * In By hand mode, adds drops for the messages that a crashing node has sent, as in a textbook's figure. Nothing is
 * added if the caller has already included actions on messages.
 */
export const withMessagesDroppedByCrash = (
  run: Run,
  actions: readonly Intervention[],
): readonly Intervention[] => {
  if (!isDrivenByHand(run) || actions.some((each) => 'message' in each)) return actions;
  const crashed = actions.flatMap((each) => (each.kind === 'kill' ? each.node : []));
  const sent = run.world
    .messages()
    .filter(({ from, to }) => crashed.includes(from) && !crashed.includes(to));
  return [
    ...sent.map((each) => ({ kind: 'drop', message: messageIdOf(each) }) as const),
    ...actions,
  ];
};
