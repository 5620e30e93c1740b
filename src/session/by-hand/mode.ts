import { messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Limits } from '../challenge/limits.ts';
import type { SessionState } from '../state.ts';
import { isStory } from '../story/story-state.ts';

/** Whether the page's controls are those of By hand. A story keeps its own captions and buttons. */
export const isDrivenByHand = (run: Run | null): boolean =>
  run?.world.isByHand === true && !isStory(run.scenario);

/** Returns why time cannot be stopped in a session, or null if it can. */
export const whyNotByHand = (limits: Limits | null, { companion }: SessionState): string | null => {
  if (limits !== null) return 'a challenge has its own moves';
  return companion === null ? null : 'the two clusters send different messages';
};

/** By hand, a crash also drops the messages that its node has sent, as in a textbook's figure, unless the caller has chosen among them. */
export const withCrashDrops = (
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
