import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { Run } from '../../sim/run/run.ts';
import { storedCopiesAt } from './copies.ts';
import { keysToShow } from './keys-in-play.ts';
import {
  lastEditedObject,
  operationForButton,
  splitToolbarAndMenuOperations,
} from './named-operations.ts';
import { findCopyErrors } from './testing/check-copies.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  it('has a slot or a variable on the first screen', () => {
    const run = Run.start(protocol, freePlayOf(protocol).scenario, { monitors: false });
    run.advanceTo(1);
    const shown = run.world.nodeIds.filter(isServerId).filter((id) => {
      const { copies, places, ownsKey, ownsEverySlot } = storedCopiesAt(run, id);
      return (
        copies.length + places.length > 0 ||
        ownsEverySlot ||
        keysToShow(run).some((key) => ownsKey?.(key))
      );
    });
    expect(shown).not.toEqual([]);
  });

  it('keeps the first screen’s keys after a press of any button', () => {
    const open = () => Run.start(protocol, freePlayOf(protocol).scenario, { monitors: false });
    for (const button of splitToolbarAndMenuOperations(open()).buttons) {
      const run = open();
      // Another object's tools are not on the first screen.
      if (button.object && button.object !== lastEditedObject(run)) continue;
      run.advanceTo(1);
      const keys = keysToShow(run);
      run.intervene({
        kind: 'operation',
        client: 'c1',
        operation: operationForButton(run, button, null),
      });
      expect(keysToShow(run), button.label).toEqual(expect.arrayContaining(keys));
    }
  });

  randomSearch(
    'draws each value where it is, and nowhere else',
    { count: 3, cost: 2, regressions: regressionSeedsOf(protocol, 'copies') },
    async (seeds) => {
      const figures = (await protocol.loadFigure?.())?.figures;
      for (const seed of seeds)
        expect([...new Set(findCopyErrors(protocol, seed, figures))]).toEqual([]);
    },
  );
};
