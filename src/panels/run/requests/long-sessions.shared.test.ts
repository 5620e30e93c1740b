import { expect } from 'vitest';
import { regressionSeedsOf } from '../../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { findSessionFaults } from '../../testing/session-faults.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'rows, captions and verdicts agree throughout a long session',
    { count: 2, cost: 50, regressions: regressionSeedsOf(protocol, 'longSessions') },
    async (seeds, note) => {
      let [endings, repeats] = [0, 0];
      for (const seed of seeds) {
        const { endingCount, faults, repeatCount } = await findSessionFaults(protocol, seed);
        expect(faults).toEqual([]);
        [endings, repeats] = [endings + endingCount, repeats + repeatCount];
      }
      expect(endings).toBeGreaterThan(0);
      // A repeated sentence may be the lesson, so it is only counted.
      await note(`${repeats} of ${endings} endings repeat a sentence of the one before.`);
    },
  );
};
