import { formatDuration } from '../../kit/presentation/words.ts';
import type { Micros } from '../../sim/data/time.ts';
import { commonConditionOf, linkConditionOf } from '../../sim/scenario/link-condition.ts';
import { slowestRoundTripMicros } from '../../sim/scenario/round-trip.ts';
import type { World } from '../../sim/world/world.ts';
import { firstExceededTimeoutOf } from '../dial/limit.ts';
import { findSufficientTimeoutScale } from '../dial/longer-timeouts.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import { nameLossyOrSlowLinks } from '../text/bad-network.ts';

/**
 * Returns the longest delays in both directions of each slow link. The first entry stands for all the links that no
 * action has changed individually.
 */
const listDelays = (world: World): readonly (readonly [Micros, Micros])[] => {
  const usualMicros =
    slowestRoundTripMicros({ ...world.scenario, diskMicros: [0, 0], diskSettings: {} }, []) / 2;
  const commonMicros = usualMicros + commonConditionOf(world).extraDelayMicros;
  return [
    [commonMicros, commonMicros],
    ...(world.badNetwork?.links ?? []).map(
      ({ from, settings, to }) =>
        [
          settings.latencyMicros[1],
          linkConditionOf(world, to, from).settings.latencyMicros[1],
        ] as const,
    ),
  ];
};

/**
 * Returns a sentence that names the timeout which slow links can exceed, and the factor for the timeouts that would fix
 * that. Returns undefined if there is no such timeout.
 */
export const findOutlastedTimeout = ({
  log,
  requests,
  world,
}: Lookahead): { readonly text: string; readonly factor: number | undefined } | undefined => {
  const { badNetwork, scenario } = world;
  const limit = firstExceededTimeoutOf(log.protocol, scenario);
  if (!limit || !badNetwork?.extraDelayMicros) return undefined;
  if (limit.isClients && requests.at(-1)?.outcome !== 'unknown') return undefined;
  const delays = listDelays(world);
  const { regions: _, ...unplaced } = scenario;
  const diskMicros = slowestRoundTripMicros(
    { ...unplaced, network: { latencyMicros: [0, 0] } },
    [],
  );
  const trips = limit.micros / limit.tripMicros;
  const isOneWay = trips === 0.5;
  const slowestMicros = isOneWay
    ? Math.max(...delays.flat())
    : Math.max(...delays.map(([there, back]) => there + back + diskMicros));
  const excess = slowestMicros / (isOneWay ? limit.micros : limit.tripMicros);
  if (excess <= 1) return undefined;
  const time = formatDuration(slowestMicros);
  const need =
    slowestMicros > limit.micros
      ? `a ${isOneWay ? 'message' : 'round trip'} can take ${time}`
      : `it must cover more than one round trip, and each can take ${time}`;
  // A client's next request may wait for the acknowledgements of its last one, which takes another round trip.
  const margin = limit.isClients ? (trips + 1) / trips : 1;
  return {
    text: `“${limit.label}” is ${formatDuration(limit.micros)}, but ${need} on ${nameLossyOrSlowLinks(badNetwork)}.`,
    factor: findSufficientTimeoutScale(log.protocol, scenario, margin * excess * limit.tripMicros),
  };
};
