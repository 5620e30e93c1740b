import { formatDuration } from '../../kit/presentation/words.ts';
import { roundTripMicrosOf } from '../../session/network/link-settings.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { regionNameOf } from '../../sim/scenario/regions.ts';

/** Returns the tooltip with a link's current round-trip time, or undefined unless both its ends are in regions. */
export const roundTripTooltip = (run: Run | null, from: NodeId, to: NodeId): string | undefined => {
  if (!run?.scenario.regions) return undefined;
  const { scenario, world } = run;
  const [one, other] = [from, to].map(
    (id) => world.nodeIds.includes(id) && regionNameOf(scenario.regions, id),
  );
  if (!one || !other) return undefined;
  const times = roundTripMicrosOf(run, from, to).map((micros) => formatDuration(micros));
  const route = one === other ? `within ${one}` : `between ${one} and ${other}`;
  return `A round trip ${route} takes ${[...new Set(times)].join(' to ')}.`;
};
