import { expect, it } from 'vitest';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import { attempt } from './attempt.ts';
import { boundsFor } from './bounds.ts';
import { guaranteedProperties } from './guarantees.ts';
import { GUARANTEED } from './target.ts';

const runs = Number(process.env['QUORATE_SEEDS'] ?? 10);
const firstSeed = Number(process.env['QUORATE_FIRST_SEED'] ?? 1);

export const tests: SharedTests = (protocol) => {
  it('keeps its guarantees under random search', () => {
    const scenario = protocol.scenarios.find(({ id }) => id === 'playground')?.scenario;
    if (scenario === undefined) throw new Error(`${protocol.id} has no playground.`);
    const target = { kind: 'guaranteed', id: GUARANTEED } as const;
    const plan = { protocol, scenario, target, bounds: boundsFor(protocol, scenario) };
    for (let seed = firstSeed; seed < firstSeed + runs; seed++)
      expect(attempt(plan, seed).found?.sighting, `seed ${seed}`).toBeUndefined();
  });

  it.runIf(protocol.search)('offers only parameter values that keep the guarantees', () => {
    const usual = [...guaranteedProperties(protocol, {}).keys()];
    for (const [name, values] of Object.entries(protocol.search?.parameters ?? {})) {
      expect(protocol.parameters.map((each) => each.name)).toContain(name);
      for (const value of values) {
        const kept = guaranteedProperties(protocol, { parameters: { [name]: value } });
        expect(
          usual.filter((id) => !kept.has(id)),
          `${name}=${value}`,
        ).toEqual([]);
      }
    }
  });
};
