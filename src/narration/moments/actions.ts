import { formatServers } from '../../kit/presentation/words.ts';
import { isFreePlay, isPrepared } from '../../protocols/free-play.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Intervention, ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { movesOnlyClients } from '../cluster/client-moves.ts';
import { MAX_FOLLOWED } from '../endings/fates.ts';
import { shortText } from '../text/interventions.ts';
import { taskIn } from '../text/operations.ts';
import { describeRegionCut } from '../text/regions.ts';
import { groupAdjacent } from './group-adjacent.ts';

/** The script entries of one gesture, such as the two directions of a cut. */
export interface ScriptAction {
  /** Its index among the run's actions. */
  readonly index: number;
  readonly kind: 'request' | 'fault' | 'other';
  readonly atMicros: Micros;
  /** `crash n1` */
  readonly name: string;
  readonly entries: readonly ScriptEntry[];
}

/** An action, and the request along which it moves. */
export interface MovableAction extends ScriptAction {
  readonly request: ScriptAction;
}

const FAULTS: readonly Intervention['kind'][] = ['kill', 'partition', 'cut', 'pause'];

const kindOf = ({ kind }: Intervention): ScriptAction['kind'] => {
  if (kind === 'operation') return 'request';
  return FAULTS.includes(kind) ? 'fault' : 'other';
};

const nameAction = (
  protocol: Protocol,
  scenario: Scenario,
  main: Intervention,
  all: readonly Intervention[],
): string => {
  if (main.kind === 'operation')
    return all
      .flatMap((each) => (each.kind === 'operation' ? taskIn(protocol, each.operation) : []))
      .join(' and ');
  const crashed = all.flatMap((each) => (each.kind === 'kill' ? each.node : []));
  if (crashed.length > 1) return `crash ${formatServers(crashed)}`;
  if (main.kind === 'cut' && all.length > 1) {
    const ends = new Set(all.flatMap((each) => (each.kind === 'cut' ? [each.from, each.to] : [])));
    return ends.size === 2 ? `cut ${[...ends].join('–')}` : 'cut links';
  }
  return describeRegionCut(scenario, main)?.label ?? shortText(main);
};

/** Whether an entry cuts a link of a new client, just before its first request. */
const cutsNewClient = (
  { clients, script }: Scenario,
  { atMicros, intervention }: ScriptEntry,
): boolean =>
  intervention.kind === 'cut' &&
  clients.some(({ byHand }, index) => {
    const id = `c${index + 1}`;
    if (!byHand || (intervention.from !== id && intervention.to !== id)) return false;
    const first = script.findIndex(
      ({ intervention: each }) => each.kind === 'operation' && each.client === id,
    );
    return (
      script[first]?.atMicros === atMicros &&
      script.slice(0, first).some((each) => each.intervention === intervention)
    );
  });

/**
 * Divides a script into actions, in order of time. The drops that interrupt a broadcast belong to their crash, and the
 * partition or cuts that only give a new client its side belong to that client's request.
 */
export const listActions = (protocol: Protocol, scenario: Scenario): readonly ScriptAction[] => {
  const script = scenario.script.toSorted((one, other) => one.atMicros - other.atMicros);
  const servers = serverIds(scenario);
  const clientMoves = script.filter(
    (entry, index) =>
      cutsNewClient(scenario, entry) ||
      movesOnlyClients(entry.intervention, script.slice(0, index), servers),
  );
  const gestureOf = (entry: ScriptEntry): Intervention['kind'] => {
    if (clientMoves.includes(entry)) return 'operation';
    return entry.intervention.kind === 'drop' ? 'kill' : entry.intervention.kind;
  };
  const groups = groupAdjacent(script, (entry) => `${entry.atMicros} ${gestureOf(entry)}`);
  return groups.map((entries, index) => {
    const main =
      entries.findLast((each) => each.intervention.kind === gestureOf(each)) ?? entries[0];
    const { atMicros, intervention } = main;
    if (clientMoves.includes(main))
      return { index, entries, atMicros, name: 'move a client', kind: 'other' };
    const name = nameAction(
      protocol,
      scenario,
      intervention,
      entries.map((each) => each.intervention),
    );
    return { index, entries, atMicros, name, kind: kindOf(intervention) };
  });
};

/** Other traffic pushes a request out of an ending's results. */
const hasTrafficAfter = ({ clients }: Scenario, atMicros: Micros): boolean =>
  clients.some(
    ({ workload }) => workload && (workload.untilMicros ?? Number.POSITIVE_INFINITY) > atMicros,
  );

/** Lists the faults and requests of plain free play that follow a request whose result the ending still has. */
export const listMovable = (protocol: Protocol, scenario: Scenario): readonly MovableAction[] => {
  if (!isFreePlay(scenario) || isPrepared(scenario) || scenario.challenge) return [];
  const actions = listActions(protocol, scenario);
  const requests = actions.filter(({ kind }) => kind === 'request');
  const older = new Set(
    requests
      .flatMap(({ entries }) => entries)
      .filter(({ intervention }) => intervention.kind === 'operation')
      .slice(0, -MAX_FOLLOWED),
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
