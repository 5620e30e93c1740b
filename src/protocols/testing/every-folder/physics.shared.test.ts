import { expect } from 'vitest';
import { auditPhysics } from '../../../sim/testing/physics/audit.ts';
import { regressionSeedsOf } from './conformance-of.ts';
import { faultSetsOf, randomRun } from './folders.ts';
import { randomSearch } from './random-search.ts';
import type { SharedTests } from './shared-runs.ts';

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'obeys the model of links, timers and disks',
    { count: 6, regressions: regressionSeedsOf(protocol, 'physics') },
    (seeds) => {
      const sets = faultSetsOf(protocol);
      for (const seed of seeds) {
        const scenario = randomRun(protocol, seed, sets[seed % sets.length] ?? []);
        expect(auditPhysics(protocol, scenario).slice(0, 5)).toEqual([]);
      }
    },
  );
};
