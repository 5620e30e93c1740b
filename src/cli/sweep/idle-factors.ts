import { expandCombinations } from '../../compare/sweeps/sweep.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { explainIdleParameter } from '../../scenario/setup-warnings.ts';
import type { Sweep } from '../../sim/protocol/sweep.ts';

/** Returns an error for each parameter that a sweep varies, but that has no effect in any of its combinations. */
export const explainIdleFactors = async (sweep: Sweep): Promise<readonly string[]> => {
  const paths = sweep.vary.flatMap(({ levels }) => levels.flatMap(({ set }) => Object.keys(set)));
  const names = new Set(paths.flatMap((path) => /^parameters\.(.+)/.exec(path)?.[1] ?? []));
  const setups = await Promise.all(
    (await expandCombinations(sweep, loadProtocol)).map(async ({ scenario }) => ({
      scenario,
      protocol: await loadProtocol(scenario.protocol),
    })),
  );
  return [...names].flatMap((name) => {
    const errors = setups.map(({ protocol, scenario }) =>
      protocol ? explainIdleParameter(protocol, scenario, name) : [],
    );
    return errors.every(({ length }) => length > 0) ? (errors[0] ?? []) : [];
  });
};
