import type { PropertyVerdict } from '../../check/run/property-verdict.ts';
import { RunObserver } from '../../check/run/run-observer.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { World } from '../../sim/world/world.ts';
import { fingerprintsOf, mapLibraryRuns, type PinnedProtocol } from './fingerprints.ts';

/** Space-separated property IDs by status. Properties that hold or were not seen are left out. */
type VerdictPin = Partial<Record<PropertyVerdict['status'], string>>;

/** The contents of a protocol's `pins.json`. */
export interface Pins extends PinnedProtocol {
  readonly verdicts: PinnedProtocol<VerdictPin>;
}

/** Returns the pinned form of a run's verdicts. */
export const toPin = (verdicts: readonly PropertyVerdict[]): VerdictPin => {
  const pin: VerdictPin = {};
  for (const { id, status } of verdicts)
    if (status !== 'holds' && status !== 'not-seen')
      pin[status] = `${pin[status] ?? ''} ${id}`.trim();
  return pin;
};

/** Runs a protocol's library and returns its verdicts. */
export const verdictPinsOf = (protocol: Protocol): Pins['verdicts'] =>
  mapLibraryRuns(protocol, (scenario, untilMicros) => {
    const observer = new RunObserver(protocol, scenario);
    const world = new World(protocol, scenario, { onRecord: observer.observe });
    world.advanceTo(untilMicros);
    return toPin(observer.judge(world));
  });

/** Returns the fingerprints and verdicts of a protocol's library. Neither depends on wording. */
export const pinsOf = (protocol: Protocol): Pins => ({
  ...fingerprintsOf(protocol),
  verdicts: verdictPinsOf(protocol),
});
