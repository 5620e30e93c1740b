import { isChanged } from '../../sim/changes/changes.ts';
import { isCriterion } from '../../sim/protocol/criteria.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { detectsLostWrites, guarantorOf } from '../run/guarantees.ts';

/**
 * Returns whether a property goes unjudged because the algorithm is changed. Only the problem's requirements
 * remain: the monitors that are marked as such, and the criteria that the original promises to its clients.
 */
export const isWithheld = (
  protocol: Pick<Protocol, 'guarantees' | 'monitors' | 'parameters'>,
  scenario: Pick<Scenario, 'changes' | 'parameters'>,
  id: string,
): boolean => {
  if (!isChanged(scenario)) return false;
  // This check predicts that a new leader overwrites the other logs. The protocol's monitor waits until it has.
  if (id === 'no-lost-writes' && protocol.monitors.some(detectsLostWrites)) return true;
  return isCriterion(id)
    ? guarantorOf(protocol, id, parametersOf(protocol, scenario)) === null
    : !protocol.monitors.some((each) => each.id === id && each.isRequirement);
};

/** Returns the protocol without the properties that are withheld in a scenario. */
export const withJudgedProperties = (protocol: Protocol, scenario: Scenario): Protocol =>
  isChanged(scenario)
    ? {
        ...protocol,
        monitors: protocol.monitors.filter(({ id }) => !isWithheld(protocol, scenario, id)),
        guarantees: protocol.guarantees.filter(
          ({ verdict }) => !isWithheld(protocol, scenario, verdict),
        ),
      }
    : protocol;

/** Returns the name of a requirement: `Election safety`, `Linearizability`. */
export const requirementTitle = ({ monitors }: Pick<Protocol, 'monitors'>, id: string): string =>
  monitors.find((each) => each.id === id)?.title ??
  (id === 'no-lost-writes' ? 'Durability' : 'Linearizability');
