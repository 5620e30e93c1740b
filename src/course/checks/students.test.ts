import { expect, it } from 'vitest';
import { isSoak } from '../../sim/testing/soak.ts';
import { VERSION_3 } from './blueprints.ts';
import { carelessStudent, drawSample, ignorantStudents, passRate } from './testing/students.ts';

const { assessments } = VERSION_3;
const [sampleSize, trials] = isSoak ? [60, 300] : [30, 100];

it.for(Object.keys(assessments))(
  'only a student who knows %s is likely to pass its check in six attempts',
  { timeout: 300_000 },
  async (chapter, { annotate }) => {
    const samples = [];
    for (const kind of Object.values(assessments[chapter]).flat())
      samples.push(await drawSample(kind, sampleSize, samples.length));
    for (const [name, student] of Object.entries(ignorantStudents)) {
      const rate = passRate(samples, student, trials);
      await annotate(`${name}: ${(100 * rate).toFixed(1)}%`);
      expect.soft(rate, `A student who ${name}`).toBeLessThanOrEqual(0.1);
    }
    expect(passRate(samples, carelessStudent, trials)).toBeGreaterThan(0.98);
  },
);
