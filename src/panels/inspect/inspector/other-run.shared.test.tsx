import { renderToStaticMarkup } from 'react-dom/server';
import { expect } from 'vitest';
import { loadListing } from '../../../kit/algorithm/parse.ts';
import { loadCharts } from '../../../kit/statechart/load-charts.ts';
import { randomWalkWithUniqueValues } from '../../../narration/cluster/testing/marked-walk.ts';
import { locallyKnownWaitOf, mayHaveIndistinguishableRun } from '../../../narration/local.ts';
import { findIndistinguishableRun } from '../../../narration/run-indistinguishable-runs.ts';
import { randomSearch } from '../../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { createRandomPicker } from '../../../session/testing/walks.ts';
import { loadVariableReader } from '../../../session/variables/load-reader.ts';
import { streamKey } from '../../../sim/data/random.ts';
import { Run } from '../../../sim/run/run.ts';
import { ClientPanel } from './client/ClientPanel.tsx';
import { ServerPanel } from './server/ServerPanel.tsx';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'leaves the panel’s body as it is in every run that it offers',
    { count: 2, cost: 40 },
    async (seeds) => {
      const loaded = {
        reader: await loadVariableReader(protocol),
        listing: (await loadListing(protocol)) ?? [],
        charts: await loadCharts(protocol),
        hasSideView: true,
      };
      const renderBody = (run: Run, id: string): string[] => {
        const node = run.world.node(id);
        const Panel = node.kind === 'server' ? ServerPanel : ClientPanel;
        const html = renderToStaticMarkup(<Panel {...loaded} run={run} node={node} />);
        return html.split(`Contents of ${id}`)[1].split('><');
      };
      for (const seed of seeds) {
        const pick = createRandomPicker(streamKey(seed, 'observer'));
        for (const run of randomWalkWithUniqueValues(protocol, seed)) {
          const { nowMicros: atMicros, scenario, world } = run;
          for (const wait of world.nodeIds.flatMap((id) => locallyKnownWaitOf(run, id) ?? [])) {
            expect(wait.statement).toMatch(/^(for|to) (?!.*(undefined|\[object|\?))\S/);
          }
          const observer = pick(world.nodeIds);
          const twin =
            mayHaveIndistinguishableRun(run, observer) &&
            findIndistinguishableRun(protocol, { atMicros, eventCount: null, observer, scenario });
          if (!twin) continue;
          const other = Run.start(protocol, twin.scenario, { monitors: false });
          other.advanceTo(atMicros);
          other.seekToMoment(twin);
          expect(other.fingerprint()).toBe(twin.fingerprint);
          expect(other.fingerprint()).not.toBe(run.fingerprint());
          expect(renderBody(other, observer), `${observer} at ${atMicros}: ${twin.claim}`).toEqual(
            renderBody(run, observer),
          );
        }
      }
    },
  );
};
