import { expect, it, vi } from 'vitest';
import { findLine } from '../../kit/algorithm/listing.ts';
import { loadListing } from '../../kit/algorithm/parse.ts';
import { openPlayground } from '../testing/open-playground.ts';
import { goToNextStepOnLine, openStoryThatRunsLine } from './actions.ts';
import { useChosenPseudocodeLine } from './chosen-line.ts';
import { listingFor } from './find-line.ts';
import { lineStatesOf } from './line-states.ts';
import { shownAlgorithmStep } from './shown-step.ts';

const open = async () => {
  const { session, run, protocol } = await openPlayground('send-to-all');
  const listing = await loadListing(protocol);
  const go = (id) => {
    goToNextStepOnLine(session, listing, findLine(listing, id).id);
    while (session.store.getState().pendingSeek !== null) session.frame(16);
  };
  const step = () =>
    shownAlgorithmStep(
      run(),
      listingFor(listing, protocol, run().scenario),
      session.store.getState().selection,
    );
  return { session, run, go, step };
};

it('goes to the next step that runs a line, and marks the branch taken with its values', async () => {
  const { run, go, step } = await open();
  const before = run().eventCount;
  go('execute-relayed');
  const shown = step();
  expect(shown.record.index).toBe(run().eventCount - 1);
  expect(shown.record.index).toBeGreaterThanOrEqual(before);
  expect(lineStatesOf(shown.blocks[0], shown)).toEqual(['skipped', 'ran']);
  expect(shown.lines[0].note.values).toMatch(/^\w is /);
  go('execute-relayed');
  expect(step().record.index).toBeGreaterThan(shown.record.index);
});

it('stays where it is for a line that does not run, and offers a story in which it does', async () => {
  const { session, run, go, step } = await open();
  const { nowMicros } = run();
  go('recognise-retry');
  expect(run().nowMicros).toBe(nowMicros);
  await vi.waitFor(
    () => expect(useChosenPseudocodeLine.getState().elsewhere).not.toBeNull(),
    60_000,
  );
  openStoryThatRunsLine(session);
  expect(step().lines.map(({ line }) => line.id)).toEqual(['recognise-retry']);
});
