import { changeSetup, changeSetupWithRegions } from '../../narration/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { regionsFor, WORLD_REGIONS } from '../../sim/scenario/world-regions.ts';
import { clientIds, serverIds } from '../../sim/world/nodes.ts';

/** Returns free play with each node in a random region. */
export const generateRandomPlacement = (
  protocol: Protocol,
  seed: number,
  base: Scenario = freePlayOf(protocol).scenario,
): Scenario => {
  const setup = changeSetup(protocol, base, { seed, nodes: Math.min(base.nodes, 9) });
  const key = streamKey(seed, protocol.id);
  const placement = Object.fromEntries(
    [...serverIds(setup), ...clientIds(setup)].map((id, index) => [
      id,
      pick(draw(key, index), WORLD_REGIONS),
    ]),
  );
  return changeSetupWithRegions(protocol, setup, { regions: regionsFor(placement) });
};
