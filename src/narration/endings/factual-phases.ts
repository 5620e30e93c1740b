import { formatList, formatServers } from '../../kit/presentation/words.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import type { ClusterView, Condition, Phase, Phases } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import { storedCopiesOf } from '../cluster/copies.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import type { RecordedNote } from '../lookahead/notes.ts';
import { formatServerFacts } from '../text/facts.ts';
import { requestFateInChangedAlgorithm } from './factual-fate.ts';

/**
 * Rewords a phase from its notes alone. It keeps its notes and its ID, by which a replay finds the same moment in the
 * original algorithm.
 */
const toFactualPhase = ({
  isResult: _isResult,
  sentence: _sentence,
  ...phase
}: Phase<never>): Phase<never> => ({
  ...phase,
  text: ({ notes }) =>
    formatServerFacts(
      (notes as readonly RecordedNote[]).flatMap(({ effect: { text }, node }) =>
        text === '' ? [] : { node, text },
      ),
    ) || null,
});

const describeLeaders = (protocol: Protocol, { running, world }: ClusterView): Condition => {
  const leaders = running.flatMap(({ id }) => {
    const { epoch, leads } = nodeDescriptionOf(protocol, world.node(id).state);
    return leads ? { id, text: `${id} acts as leader of ${protocol.epochWord} ${epoch}` } : [];
  });
  return leaders.length === 0
    ? {
        kind: 'no-leader',
        label: 'No leader',
        harm: 'blocked',
        text: 'No running server is a leader.',
      }
    : {
        kind: 'leaders',
        label: 'Has a leader',
        harm: null,
        isImplied: leaders.length === 1,
        nodes: leaders.map(({ id }) => id),
        text: `${formatList(leaders.map(({ text }) => text))}.`,
      };
};

const describeLocks = (protocol: Protocol, { running, world }: ClusterView): Condition | null => {
  const nodes = running
    .map(({ id }) => id)
    .filter((id) =>
      storedCopiesOf(protocol, world.node(id).state).copies.some(({ state }) => state === 'locked'),
    );
  const text = `${formatServers(nodes, 'still holds', 'still hold')} a lock.`;
  return nodes.length === 0
    ? null
    : { kind: 'locked', label: 'Blocked', harm: 'blocked', overridesFate: true, nodes, text };
};

/**
 * Returns the phases with which to narrate a run. For a changed algorithm, their captions say only what the servers do
 * and store, since the protocol's explanations may no longer be true.
 */
export const narrationPhasesFor = (
  { protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>,
  phases: Phases<never>,
): Phases<never> =>
  isChanged(scenario)
    ? {
        ...phases,
        stops: Object.fromEntries(
          Object.entries(phases.stops ?? {}).map(([id, phase]) => [id, toFactualPhase(phase)]),
        ),
        fate: (request, cluster) => requestFateInChangedAlgorithm(protocol, request, cluster),
        condition: (cluster) =>
          (protocol.needsLeader ? describeLeaders : describeLocks)(protocol, cluster),
      }
    : phases;
