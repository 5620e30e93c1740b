import { expect, it } from 'vitest';
import { isRegistered } from '../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import { tryEveryIntervention } from '../protocols/testing/every-intervention.ts';
import { StageViewBuilder } from './stage-view.ts';

/** The number of random runs per protocol, and the first seed. `npm run soak` uses thousands. */
const seedCount = Number(process.env['QUORATE_SEEDS'] ?? 2);
const firstSeed = Number(process.env['QUORATE_FIRST_SEED'] ?? 1);

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  it('shows every moment under any intervention', () => {
    for (let seed = firstSeed; seed < firstSeed + seedCount; seed++) {
      const watcher = new StageViewBuilder();
      tryEveryIntervention(protocol, seed, (run) => {
        const { members, nodes } = watcher.look(run);
        expect([...nodes.keys()]).toEqual(members.servers);
      });
    }
  });
};
