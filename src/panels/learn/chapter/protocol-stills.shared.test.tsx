import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { loadBlocks } from '../../../course/chapters/embeds.ts';
import { formatListing } from '../../../kit/algorithm/format.ts';
import {
  generatedFileOf,
  isFinished,
  isRegistered,
} from '../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { Run } from '../../../sim/run/run.ts';
import { formatStaticFiguresAsHtml, renderStaticFigure } from './testing/stills.tsx';

const firstVisitOf = ({ scenarios }) => scenarios.find(({ id }) => id === 'first-visit')?.scenario;

export const appliesTo = (protocol) =>
  isRegistered(protocol) && isFinished(protocol) && firstVisitOf(protocol) !== undefined;

export const tests: SharedTests = (protocol) => {
  // The build does not simulate, so the protocol's plain page reads this file. Rewrite it with `vitest -u`.
  it('has current stills of its figure and its listing', async () => {
    const scenario = firstVisitOf(protocol);
    const run = Run.start(protocol, scenario, { monitors: false });
    run.advanceTo(scenario.captions.at(-1).atMicros);
    const listing = await loadBlocks({ protocol: protocol.id, lines: [], parameters: {} });
    const stills = [
      await renderStaticFigure(run),
      <pre key="listing">{formatListing(listing)}</pre>,
    ];
    await expect(formatStaticFiguresAsHtml(stills)).toMatchFileSnapshot(
      fileURLToPath(generatedFileOf(protocol, 'stills.txt')),
    );
  });
};
