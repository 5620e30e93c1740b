import { declarationsFor, guarantorOf } from '../../check/run/guarantees.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import type { Guarantee } from '../../sim/protocol/parts/properties.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isUserProtocol } from '../../sim/protocol/state-changes.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';

/**
 * The faults that together make a network asynchronous. Pauses are included because, to its peers, a paused server is
 * one whose messages are arbitrarily late.
 */
const ASYNCHRONY: Guarantee['under'] = ['loss', 'cuts', 'pauses'];

const survivesAsynchrony = ({
  delayBound,
  driftBound,
  holds,
  roundTripBound,
  under,
}: Guarantee): boolean =>
  holds
    ? !(delayBound ?? roundTripBound ?? driftBound) &&
      ASYNCHRONY.every((each) => under.includes(each))
    : under.some((each) => each !== 'clock-drift' && !ASYNCHRONY.includes(each));

/**
 * Whether a setup stays safe however many messages are lost or delayed. A few runs cannot show that, so it is derived
 * from the declared guarantees, and only for a built-in, unchanged protocol.
 */
export const isSafeOnAnyNetwork = (protocol: Protocol, setup: Scenario): boolean => {
  if (isUserProtocol(protocol) || isChanged(setup) || setup.rulesOff?.length) return false;
  const parameters = parametersOf(protocol, setup);
  const properties = protocol.monitors
    .filter(
      ({ isAboutTime, isTimedSafety, kind, sparesData }) =>
        kind === 'always' && !sparesData && (isTimedSafety || !isAboutTime),
    )
    .map(({ id }) => id)
    .concat('linearizable', 'no-lost-writes');
  return (
    properties.some((id) => guarantorOf(protocol, id, parameters) !== null) &&
    properties.every((id) => declarationsFor(protocol, id, parameters).every(survivesAsynchrony))
  );
};
