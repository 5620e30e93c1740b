import type { Protocol } from '../sim/protocol/protocol.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';
import { parametersOf } from '../sim/world/nodes.ts';
import { withEngineRevision } from './engine-revision.ts';

/** Returns a scenario as it is saved in a file: with the revisions of the protocol and the engine that run it. */
export const withRevision = (
  { revision = 1 }: Pick<Protocol, 'revision'>,
  scenario: Scenario,
): Scenario => withEngineRevision({ ...scenario, revision: scenario.revision ?? revision });

/** Describes a scenario's values of the parameters whose defaults have changed since a revision. */
export const describeRevised = (
  protocol: Protocol,
  scenario: Scenario,
  revision: number,
): string => {
  const values = parametersOf(protocol, scenario);
  return protocol.parameters
    .filter(({ name }) => protocol.formerParameters?.[revision]?.[name] !== undefined)
    .map(({ label, name }) => {
      const value = values[name];
      return `“${label}” is ${typeof value === 'boolean' ? (value ? 'on' : 'off') : value}`;
    })
    .join(' and ');
};

/** Warns that a link or file needs a later revision of its protocol. */
export const newerRevisionNotice = (
  { revision = 1, title }: Protocol,
  source: 'link' | 'file',
  recorded: number,
): string =>
  `This ${source} was made with a newer revision of ${title} (${recorded}; this is ${revision}), so the run may differ. Update Quorate.`;

/** Returns the parameters that a scenario of an earlier revision needs, and whether its run is then the original one. */
export const reproductionOf = (
  { formerParameters, formerScope }: Protocol,
  scenario: Scenario,
  revision: number,
): { readonly former: Scenario['parameters']; readonly isExact: boolean } => ({
  former: formerScope?.affects(scenario) === false ? undefined : formerParameters?.[revision],
  isExact: formerParameters?.[revision] !== undefined && revision >= (formerScope?.since ?? 1),
});
