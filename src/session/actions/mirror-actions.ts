import {
  type CounterpartServerMap,
  counterpartNodeOf,
  translateActionToOtherCluster,
} from '../../narration/pairs.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Session } from '../store.ts';
import { withOneMoreClient } from './add-client.ts';

/**
 * Repeats in the session `target` the actions that the run `source` has just taken, adding any client that joined for
 * them. Returns whether any action applied.
 */
export const repeatActionsInOtherSession = (
  applied: readonly Intervention[],
  source: Run,
  target: Session,
  map: CounterpartServerMap,
): boolean => {
  const run = target.playback.theRun();
  const { script, clients } = run.scenario;
  const joined = source.scenario.clients[clients.length];
  const inRun =
    (joined && withOneMoreClient(run, counterpartNodeOf(map, joined.prefers ?? 'n1'), target)) ??
    run;
  const actions = applied.flatMap(
    (action) => translateActionToOtherCluster(action, source, inRun, map) ?? [],
  );
  target.interveneAll(actions, 'stage', { inRun });
  return target.playback.theRun().scenario.script !== script;
};
