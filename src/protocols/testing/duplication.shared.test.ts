import { expect, it } from 'vitest';
import { isSoak } from '../../sim/testing/soak.ts';
import { duplicatingScenarios, messagesEachSecond } from './duplication.ts';
import { isRegistered } from './every-folder/selected.ts';
import type { SharedTests } from './every-folder/shared-runs.ts';

// `npm run soak` tries every combination of parameters.
const maxVariants = isSoak ? Infinity : 2;

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  it('does not amplify duplicated messages', () => {
    let tried = 0;
    for (const scenario of duplicatingScenarios(protocol).slice(0, maxVariants)) {
      const counts = messagesEachSecond(protocol, scenario);
      if (counts === null) continue;
      tried += 1;
      const [, early = 0, , late = 0] = counts;
      const settings = JSON.stringify(scenario.parameters);
      expect(late, `${settings}: ${counts.join(', ')} a second`).toBeLessThanOrEqual(
        2 * early + 200,
      );
    }
    expect(tried).toBeGreaterThan(0);
  });
};
