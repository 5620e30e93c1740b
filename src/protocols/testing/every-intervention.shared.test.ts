import { expect, it } from 'vitest';
import { isRegistered } from './every-folder/selected.ts';
import type { SharedTests } from './every-folder/shared-runs.ts';
import { tryEveryIntervention } from './every-intervention.ts';

/** The number of random runs per protocol, and the first seed. `npm run soak` uses thousands. */
const seedCount = Number(process.env['QUORATE_SEEDS'] ?? 6);
const firstSeed = Number(process.env['QUORATE_FIRST_SEED'] ?? 1);

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  it('describes every moment under any intervention', () => {
    const done = new Set<string>();
    for (let seed = firstSeed; seed < firstSeed + seedCount; seed++) {
      for (const kind of tryEveryIntervention(protocol, seed)) done.add(kind);
    }
    expect(done).toContain('kill');
    expect(done).toContain('partition');
    if (protocol.membership === 'open') expect(done).toContain('addNode');
  });
};
