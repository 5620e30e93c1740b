import { isCriterion } from '../../sim/protocol/criteria.ts';
import type { Monitor, MonitorSetup } from '../../sim/protocol/monitor.ts';
import type { Guarantee } from '../../sim/protocol/parts/properties.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

type Parameters = MonitorSetup['parameters'];
type Declarations = Pick<Protocol, 'guarantees' | 'monitors'>;

/** Returns whether a violation of this monitor means exactly that an acknowledged write is lost. */
export const detectsLostWrites = (monitor: Monitor): boolean => monitor.detectsLostWrites ?? false;

/** Returns the guarantees and disclaimers that a protocol declares for a property with these parameters. */
export const declarationsFor = (
  { guarantees }: Declarations,
  id: string,
  given: Parameters,
): readonly Guarantee[] =>
  guarantees.filter(
    ({ verdict, parameters = {} }) =>
      verdict === id && Object.entries(parameters).every(([name, value]) => given[name] === value),
  );

/**
 * Returns the property whose guarantee covers `id` with these parameters: itself or a stronger one.
 * Returns null if there is none. An invariant that `guarantees` never mentions is guaranteed.
 */
export const guarantorOf = (
  protocol: Declarations,
  id: string,
  parameters: Parameters,
): string | null => {
  const { guarantees, monitors } = protocol;
  const monitor = monitors.find((each) => each.id === id);
  if (monitor?.kind === 'sometimes') return null;
  if (Object.entries(monitor?.requires ?? {}).some(([name, value]) => parameters[name] !== value))
    return null;
  const declared = declarationsFor(protocol, id, parameters);
  if (declared.some(({ holds, under }) => !holds && under.length === 0)) return null;
  if (declared.some(({ holds }) => holds)) return id;
  if (monitor !== undefined) return guarantees.some(({ verdict }) => verdict === id) ? null : id;
  const durability = monitors.find(detectsLostWrites);
  if (id === 'no-lost-writes' && durability !== undefined)
    return guarantorOf(protocol, durability.id, parameters);
  if (!isCriterion(id) || id === 'linearizable') return null;
  const isWeakerThanSequential = id !== 'sequential' && id !== 'no-lost-writes';
  return (
    guarantorOf(protocol, 'linearizable', parameters) ??
    (isWeakerThanSequential ? guarantorOf(protocol, 'sequential', parameters) : null)
  );
};

/** Returns whether a protocol neither guarantees nor disclaims durability, with any parameters. */
export const isDurabilityUndeclared = (protocol: Declarations, parameters: Parameters): boolean =>
  guarantorOf(protocol, 'no-lost-writes', parameters) === null &&
  !protocol.monitors.some(detectsLostWrites) &&
  !protocol.guarantees.some(
    ({ holds, verdict }) => verdict === 'no-lost-writes' || (holds && verdict === 'linearizable'),
  );
