import type { Intervention } from '../../sim/scenario/intervention.ts';
import {
  defaultDiskMicros,
  defaultLinkSettings,
  type Scenario,
} from '../../sim/scenario/scenario.ts';
import { clientIds, serverIds } from '../../sim/world/nodes.ts';

/** Returns the usual values of the settings that a fault changes. */
const usualValues = <Settings extends object>(changed: Settings, usual: Settings): Settings =>
  Object.fromEntries(Object.entries(usual).filter(([key]) => key in changed)) as Settings;

const endsOf = (action: Intervention): readonly string[] => {
  if (action.kind === 'partition') return action.groups.flat();
  return action.kind === 'cut' ? [action.from, action.to] : [];
};

/** A partition sets every link between the servers and the clients that it names, and leaves the others. */
const mendAs = (
  scenario: Scenario,
  partition: Intervention,
  earlier: readonly Intervention[],
): readonly Intervention[] => {
  const cutEnds = earlier
    .slice(earlier.findLastIndex(({ kind }) => kind === 'heal') + 1)
    .flatMap(endsOf);
  if (cutEnds.length === 0) return [];
  const named = clientIds(scenario).filter((id) => endsOf(partition).includes(id));
  if (clientIds(scenario).every((id) => named.includes(id) || !cutEnds.includes(id)))
    return [{ kind: 'heal' }];
  const nodes = [...serverIds(scenario), ...named];
  return nodes.flatMap((from) =>
    nodes.filter((to) => to !== from).map((to) => ({ kind: 'mend', from, to }) as const),
  );
};

/**
 * Returns the repairs that stand in for a fault that is left out. A fault can also end `earlier` ones, as a
 * partition replaces the previous one, and those must not last longer without it.
 */
export const replacementsOf = (
  scenario: Scenario,
  fault: Intervention,
  earlier: readonly Intervention[],
): readonly Intervention[] => {
  const onNode = earlier.filter(
    (each) => !('node' in fault) || ('node' in each && each.node === fault.node),
  );
  if (fault.kind === 'partition') return mendAs(scenario, fault, earlier);
  if (fault.kind === 'kill') {
    const last = onNode.findLast(({ kind }) => ['kill', 'pause', 'resume'].includes(kind));
    return last?.kind === 'pause' ? [{ kind: 'resume', node: fault.node }] : [];
  }
  if (!onNode.some(({ kind }) => kind === fault.kind)) return [];
  switch (fault.kind) {
    case 'setLink':
      if (fault.betweenServers)
        return [
          {
            ...fault,
            betweenServers: usualValues(fault.betweenServers, { loss: 0, extraDelayMicros: 0 }),
          },
        ];
      return [
        {
          ...fault,
          settings: usualValues(fault.settings, { ...defaultLinkSettings, ...scenario.network }),
        },
      ];
    case 'setDisk': {
      const { diskMicros: latencyMicros = defaultDiskMicros, diskSettings } = scenario;
      const usual = { latencyMicros, failure: 0, queue: false, ...diskSettings?.[fault.node] };
      return [{ ...fault, settings: usualValues(fault.settings, usual) }];
    }
    case 'setClock':
      return [{ ...fault, rate: 1 }];
    case 'betray':
      return [{ kind: 'betray', node: fault.node, behaviour: null }];
    default:
      return [];
  }
};
