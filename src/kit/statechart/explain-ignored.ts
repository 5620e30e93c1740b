import { formatList } from '../presentation/words.ts';
import type { StepTrace } from './trace-step.ts';
import type { Visit } from './visits.ts';

const describeFalseGuards = ([first, ...others]: readonly Visit[]): string => {
  if (others.length === 0) return `the guard ${first?.name ? `“${first.name}” ` : ''}is false`;
  return `${others.length === 1 ? 'both' : `all ${others.length + 1}`} guards are false`;
};

/**
 * Says where and why a step's event was ignored: `in “candidate”, because both guards are false`. Returns null if it
 * was handled.
 * @param handler the word for what would have handled it
 */
export const explainIgnored = (
  { isIgnored, visits }: StepTrace,
  handler: 'transition' | 'handler',
): string | null => {
  if (!isIgnored) return null;
  const states = visits.flatMap(({ kind, name }) =>
    kind === 'ignored' && name ? `“${name}”` : [],
  );
  // An `always` is tried after any event, so its guard is no reason.
  const guards = visits.filter(({ kind, path }) => kind === 'false' && !path.includes('always'));
  const reason = guards.length > 0 ? describeFalseGuards(guards) : `there is no ${handler} for it`;
  return `${states.length > 0 ? `in ${formatList(states)}, ` : ''}because ${reason}`;
};
