import { formatServers } from '../../kit/presentation/words.ts';
import { isFreePlay, isPrepared } from '../../protocols/free-play.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Intervention, ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { groupByUserAction } from '../cluster/gestures.ts';
import { MAX_TRACKED_REQUESTS } from '../endings/fates.ts';
import { shortInterventionText } from '../text/interventions.ts';
import { formatOperationInProtocolWords } from '../text/operations.ts';
import { describeRegionCut } from '../text/regions.ts';

/** One act of the user's, with the script entries that make it up, such as the two directions of a cut. */
export interface ScriptEntryGroup {
  /** The action's index among the run's actions. */
  readonly index: number;
  readonly kind: 'request' | 'fault' | 'other';
  readonly atMicros: Micros;
  /** The action's name: `crash n1`. */
  readonly name: string;
  readonly entries: readonly ScriptEntry[];
}

/** An action that the user can move in time, with the earlier request through whose steps it moves. */
export interface MovableAction extends ScriptEntryGroup {
  readonly request: ScriptEntryGroup;
}

const FAULTS: readonly Intervention['kind'][] = ['kill', 'partition', 'cut', 'pause'];

/** Returns whether an intervention is a fault of a kind that can be moved. */
export const isMovableFault = ({ kind }: Intervention): boolean => FAULTS.includes(kind);

const kindOf = (intervention: Intervention): ScriptEntryGroup['kind'] => {
  if (intervention.kind === 'operation') return 'request';
  return isMovableFault(intervention) ? 'fault' : 'other';
};

const nameAction = (
  protocol: Protocol,
  scenario: Scenario,
  main: Intervention,
  all: readonly Intervention[],
): string => {
  if (main.kind === 'operation')
    return all
      .flatMap((each) =>
        each.kind === 'operation' ? formatOperationInProtocolWords(protocol, each.operation) : [],
      )
      .join(' and ');
  const crashed = all.flatMap((each) => (each.kind === 'kill' ? each.node : []));
  if (crashed.length > 1) return `crash ${formatServers(crashed)}`;
  if (main.kind === 'cut' && all.length > 1) {
    const ends = new Set(all.flatMap((each) => (each.kind === 'cut' ? [each.from, each.to] : [])));
    return ends.size === 2 ? `cut ${[...ends].join('–')}` : 'cut links';
  }
  return describeRegionCut(scenario, main)?.label ?? shortInterventionText(main);
};

/** Lists a script's actions with their names, in order of time. */
export const listScriptActions = (
  protocol: Protocol,
  scenario: Scenario,
): readonly ScriptEntryGroup[] =>
  groupByUserAction(scenario, scenario.script, (entry) => entry.intervention).map(
    ({ items: entries, kind, last: { atMicros, intervention }, main }, index) => {
      if (kind === 'move')
        return { index, entries, atMicros, name: 'move a client', kind: 'other' };
      const all = main.map((each) => each.intervention);
      const name = nameAction(protocol, scenario, intervention, all);
      return { index, entries, atMicros, name, kind: kindOf(intervention) };
    },
  );

/**
 * Whether a workload sends requests after a time. Such traffic pushes a request out of the few whose results are
 * reported.
 */
const hasTrafficAfter = ({ clients }: Scenario, atMicros: Micros): boolean =>
  clients.some(
    ({ workload }) => workload && (workload.untilMicros ?? Number.POSITIVE_INFINITY) > atMicros,
  );

/**
 * Lists the actions that can be moved: the faults and requests that follow a request recent enough for its result to be
 * reported. Only plain free play has any.
 */
export const listMovableActions = (
  protocol: Protocol,
  scenario: Scenario,
): readonly MovableAction[] => {
  if (!isFreePlay(scenario) || isPrepared(scenario) || scenario.challenge) return [];
  const actions = listScriptActions(protocol, scenario);
  const requests = actions.filter(({ kind }) => kind === 'request');
  const older = new Set(
    requests
      .flatMap(({ entries }) => entries)
      .filter(({ intervention }) => intervention.kind === 'operation')
      .slice(0, -MAX_TRACKED_REQUESTS),
  );
  const recent = requests.filter(
    ({ atMicros, entries }) =>
      !entries.some((each) => older.has(each)) && !hasTrafficAfter(scenario, atMicros),
  );
  return actions.flatMap((action) => {
    const request = recent.findLast(({ index }) => index < action.index);
    const hasRoom = actions[action.index + 1]?.atMicros !== request?.atMicros;
    return request && hasRoom && action.kind !== 'other' ? { ...action, request } : [];
  });
};
