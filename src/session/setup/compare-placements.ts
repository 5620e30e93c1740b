import { currentLeader } from '../../narration/cluster.ts';
import { advanceInSteps, type Task } from '../../narration/index.ts';
import { formatWait } from '../../narration/results.ts';
import { openingMicrosOf, setupOf } from '../../narration/setup.ts';
import { isRead, type OperationRecord } from '../../sim/clients/operation.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { isPlaced, regionNameOf } from '../../sim/scenario/regions.ts';

/** The line below the caption has room for the latest requests only. */
const MAX_REQUESTS = 2;

type Cluster = Pick<Run, 'protocol' | 'scenario'>;

function* runUntil({ protocol, scenario }: Cluster, untilMicros: Micros): Task<Run> {
  const run = Run.start(protocol, scenario, { monitors: false });
  yield* advanceInSteps(run, Math.min(untilMicros, scenario.untilMicros));
  return run;
}

const open = ({ protocol, scenario }: Cluster): Task<Run> =>
  runUntil({ protocol, scenario: setupOf(scenario) }, openingMicrosOf(protocol, scenario));

/** Says so if a new placement also elects another first leader, since that changes the waits too. */
export function* compareLeaders(before: Cluster, after: Cluster): Task<readonly string[]> {
  const [old, fresh] = [currentLeader(yield* open(before)), currentLeader(yield* open(after))];
  if (!old || !fresh || old.id === fresh.id) return [];
  const region = regionNameOf(after.scenario.regions, fresh.id);
  return [
    `The first ${fresh.role.toLowerCase()} is now ${fresh.id}${region ? ` in ${region}` : ''}, instead of ${old.id}.`,
  ];
}

const waitOf = ({ completedAtMicros, invokedAtMicros, outcome }: OperationRecord): string | null =>
  outcome === 'ok' && completedAtMicros !== null
    ? formatWait(completedAtMicros - invokedAtMicros)
    : null;

/** Compares the waits of the latest requests that succeed in both runs, each run up to its ending. */
export function* compareWaits(
  [before, after]: readonly [Cluster, Cluster],
  [oldMicros, freshMicros]: readonly [Micros, Micros],
): Task<readonly string[]> {
  // Only placed links have no jitter, so that a difference in time comes from the change.
  if (!isPlaced(before.scenario) && !isPlaced(after.scenario)) return [];
  const { operations: earlier } = yield* runUntil(before, oldMicros);
  const { operations } = yield* runUntil(after, freshMicros);
  return operations
    .flatMap((request) => {
      const { client, id, operation } = request;
      const same = earlier.find((each) => each.id === id && isSameValue(each.operation, operation));
      const [old, fresh] = [same && waitOf(same), waitOf(request)];
      if (!old || !fresh) return [];
      const noun = isRead(operation.kind) ? 'read' : operation.kind === 'put' ? 'write' : 'request';
      return `${client}’s ${noun} ${old === fresh ? `still takes ${old}` : `takes ${fresh} instead of ${old}`}`;
    })
    .slice(-MAX_REQUESTS);
}
