import { formatCount } from '../../kit/presentation/words.ts';
import { clusterMembersOf, currentLeader } from '../../narration/cluster.ts';
import { capitalised } from '../../scenario/wording.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { behaviourNames } from '../../sim/protocol/parts/byzantine.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import type { StageSelection } from '../store.ts';
import { toSentence, wordsOf } from '../text/format.ts';

interface BehaviourChoice {
  /** Null for honest behaviour. */
  readonly behaviour: string | null;
  readonly label: string;
  readonly explanation: string;
}

/** Lists honest behaviour and the protocol's Byzantine behaviours, each with an explanation. */
export const byzantineBehaviourChoices = (protocol: Protocol): readonly BehaviourChoice[] => [
  { behaviour: null, label: 'Honest', explanation: 'Follows the protocol.' },
  ...behaviourNames(protocol).map((behaviour) => ({
    behaviour,
    // The ID is stored in links, so only the label can use the standard term.
    label: behaviour === 'two-faced' ? 'Equivocating' : capitalised(wordsOf(behaviour)),
    explanation: toSentence(
      protocol.behaviours?.[behaviour]?.does ?? protocol.modes?.[behaviour] ?? behaviour,
    ),
  })),
];

/** Returns the selected server, or else the leader, or else the first server. */
export const defaultServer = (run: Run, selection: StageSelection | null): NodeId => {
  const { servers } = clusterMembersOf(run.world);
  if (selection?.kind === 'node' && servers.includes(selection.id)) return selection.id;
  return currentLeader(run)?.id ?? servers[0] ?? 'n1';
};

/** States how many servers are Byzantine and how many the protocol tolerates. */
export const byzantineToleranceText = ({ protocol, scenario, world }: Run): string => {
  const { servers } = clusterMembersOf(world);
  const faulty = servers.filter((id) => world.node(id).behaviour !== null).length;
  const tolerated = protocol.tolerates?.(servers.length, parametersOf(protocol, scenario));
  const count = `Byzantine servers: ${faulty} of ${servers.length}.`;
  return tolerated === undefined
    ? count
    : `${count} This cluster tolerates ${formatCount(tolerated, 'Byzantine fault')}.`;
};
