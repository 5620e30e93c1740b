import { catalogue } from 'virtual:catalogue';
import { describe, expect, it } from 'vitest';
import { folders, guaranteedIn } from '../../protocols/testing/every-folder/folders.ts';

const faults = [
  'crashes',
  'restarts',
  'pauses',
  'cuts',
  'loss',
  'duplication',
  'reordering',
] as const;

describe.each(catalogue.filter(({ matrix }) => matrix))(
  '$id, measured for the library',
  ({ id, glance }) => {
    const protocol = folders.find((each) => each.id === id);

    it.runIf(protocol)(
      'violates none of its guarantees under random faults that they tolerate',
      () => {
        const promised = guaranteedIn(
          protocol!,
          protocol!.scenarios[0]?.scenario.parameters ?? {},
          faults,
        );
        expect(promised.filter((verdict) => glance.measured.broken.includes(verdict))).toEqual([]);
      },
    );

    it('completes writes when there are no faults', () => {
      expect(glance.measured.cost).not.toBeNull();
    });
  },
);
