/* Derives the members of `presentation` that a definition leaves to the kit. */
import { statechartOf } from '../../sim/machine/statechart.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { durableFieldsOf } from '../node/durability.ts';
import type { AnyState, NodeTypes } from '../node/types.ts';
import { quorumWaitsOf } from '../statechart/quorum-waits.ts';
import { presentDecision } from './decision-fields.ts';
import type { ProtocolOptions } from './definition.ts';
import { describeAnyNode } from './describe-node.ts';
import { withMembers } from './description-members.ts';
import { listQuorumMeters, presentQuorums } from './machine-quorums.ts';

type Presentation = NonNullable<ProtocolOptions<NodeTypes>['presentation']>;

/** Returns a protocol's default `describeNode`, and its `presentation` with what its fields and guards imply. */
export const derivePresentation = (
  { describeNode: own, ...given }: Presentation,
  grouped: Partial<Protocol>,
  machine: Protocol['machine'],
): { readonly describeNode: Protocol['describeNode']; readonly presentation: Presentation } => {
  const chart = statechartOf(machine);
  const waits = chart ? quorumWaitsOf(chart) : [];
  const describeNode = describeAnyNode({
    ...grouped,
    durable: durableFieldsOf(machine.config.meta.definition).map(({ name }) => name),
    named: given.fields,
    root: chart?.root,
    waits,
  });
  const presentation = {
    ...(waits.length > 0 && presentQuorums(waits, given.fields)),
    ...presentDecision(given.fields),
    ...given,
  };
  if (typeof own !== 'function')
    return { presentation, describeNode: own ? withMembers(describeNode, own) : describeNode };
  const withMeters: typeof own = (state) => {
    const description = own(state);
    const meters = listQuorumMeters(waits, state.context as AnyState);
    return { ...description, quorums: [...meters, ...description.quorums] };
  };
  return {
    describeNode,
    presentation: { ...presentation, describeNode: waits.length > 0 ? withMeters : own },
  };
};
