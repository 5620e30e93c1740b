import type { StoreApi } from 'zustand';
import type { NetworkFaultDial } from '../../narration/dial.ts';
import type { Run } from '../../sim/run/run.ts';
import { linkChangesInForce } from '../../sim/scenario/degradation.ts';
import { isScenery } from '../../sim/scenario/link-condition.ts';
import { secondClusterOf } from '../branches/branches.ts';
import type { SessionState, ShownDial } from '../state.ts';

/**
 * Returns the name with which a link opens a network dial: `delay`, `loss-n1-n2`, or `second-delay-n3` in a pair's
 * second cluster.
 */
export const formatDialId = ({ dial: { axis, ends }, isSecond }: ShownDial): string =>
  [...(isSecond ? ['second'] : []), axis === 'loss' ? 'loss' : 'delay', ...ends].join('-');

/** Parses a name from `formatDialId`, or returns null if it is invalid. */
export const parseDialId = (name = ''): ShownDial | null => {
  const [, second, axis, one, other] =
    /^(second-)?(delay|loss)(?:-([nc]\d+))?(?:-([nc]\d+))?$/.exec(name) ?? [];
  if (axis === undefined || (one !== undefined && one === other)) return null;
  const ends = [one, other].filter((id) => id !== undefined);
  return {
    dial: { axis: axis === 'loss' ? 'loss' : 'extraDelayMicros', ends },
    isSecond: second !== undefined,
    takesFocus: false,
  };
};

/**
 * Returns true if a dial still applies to a run: the run has the dial's nodes, and a link fault either now or at the
 * end of its script. A fault that has been turned down to 0 counts.
 */
const canTurn = ({ scenario, world }: Run, { ends }: NetworkFaultDial): boolean =>
  ends.every((id) => world.nodeIds.includes(id)) &&
  [
    ...linkChangesInForce(scenario.script.map((each) => each.intervention)),
    ...world.linkChanges,
  ].some((each) => !isScenery(scenario, each));

const isObsolete = (
  { dial: shown, run, tree }: SessionState,
  secondRun: () => Run | undefined,
): boolean => {
  if (shown === null) return false;
  if (run === null || (shown.isSecond && !secondClusterOf(tree))) return true;
  // A pair's second cluster opens a little after the first.
  const turned = shown.isSecond ? secondRun() : run;
  return turned !== undefined && !canTurn(turned, shown.dial);
};

/** Closes a session's dial whenever Heal, Undo or another page has removed its fault. */
export const closeObsoleteDials = (
  store: StoreApi<SessionState>,
  secondRun: () => Run | undefined,
): void => {
  store.subscribe((state) => {
    if (isObsolete(state, secondRun)) store.setState({ dial: null });
  });
};
