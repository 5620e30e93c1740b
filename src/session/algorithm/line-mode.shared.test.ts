import { listings } from 'virtual:listings';
import { expect, it } from 'vitest';
import { findLine, linesOf } from '../../kit/algorithm/listing.ts';
import { loadListing } from '../../kit/algorithm/parse.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { Run } from '../../sim/run/run.ts';
import { listingFor } from './find-line.ts';
import { withParametersThatShowLine } from './line-mode.ts';

export const appliesTo = (protocol) =>
  isRegistered(protocol) && listings.some((each) => each.protocol === protocol.id);

export const tests: SharedTests = (protocol) => {
  it('opens every line and rule that search lists, in a mode that has it', async () => {
    const listing = await loadListing(protocol);
    const { rules } = listings.find((each) => each.protocol === protocol.id);
    expect(rules.map(({ id }) => id)).toEqual(protocol.rules.map(({ id }) => id));
    const modes = new Map();
    for (const { id } of [...linesOf(listing), ...rules]) {
      const scenario = withParametersThatShowLine(
        protocol,
        listing,
        freePlayOf(protocol).scenario,
        id,
      );
      const line = findLine(listingFor(listing, protocol, scenario), id);
      expect.soft([line?.id, ...(line?.rules ?? [])]).toContain(id);
      modes.set(JSON.stringify(scenario.parameters), scenario);
    }
    for (const [mode, scenario] of modes)
      expect.soft(() => Run.start(protocol, scenario), mode).not.toThrow();
  });
};
