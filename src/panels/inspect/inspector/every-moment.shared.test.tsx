import { renderToString } from 'react-dom/server';
import { expect } from 'vitest';
import { loadListing } from '../../../kit/algorithm/parse.ts';
import { loadCharts } from '../../../kit/statechart/load-charts.ts';
import { randomSearch } from '../../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { tryEveryIntervention } from '../../../protocols/testing/every-intervention.ts';
import { loadVariableReader } from '../../../session/variables/load-reader.ts';
import { ClientPanel } from './client/ClientPanel.tsx';
import { ClusterStatisticsOverview } from './cluster/ClusterStatisticsOverview.tsx';
import { EventPanel } from './messages/EventPanel.tsx';
import { ServerPanel } from './server/ServerPanel.tsx';

/** Rendering is slow, so it happens after every intervention and only occasionally in between. */
const EVENTS_BETWEEN_CHECKS = 16;

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'renders every server under any intervention',
    { count: 1, cost: 50 },
    async (seeds) => {
      const loaded = {
        reader: await loadVariableReader(protocol),
        listing: (await loadListing(protocol)) ?? [],
        charts: await loadCharts(protocol),
        hasSideView: true,
      };
      for (const seed of seeds) {
        tryEveryIntervention(protocol, seed, (run) => {
          const last = run.records.at(run.eventCount - 1);
          if (last?.kind !== 'intervention' && run.eventCount % EVENTS_BETWEEN_CHECKS !== 0) return;
          const nodes = run.world.nodeIds.map((id) => run.world.node(id));
          const servers = nodes.filter(({ kind }) => kind === 'server');
          const members = servers.filter(({ status }) => status !== 'removed');
          expect(renderToString(<ClusterStatisticsOverview run={run} />)).toContain(
            `${members.length} server`,
          );
          const node = servers.at(-1)!;
          expect(renderToString(<ServerPanel {...loaded} run={run} node={node} />)).toContain(
            `Inside ${node.id}`,
          );
          if (run.eventCount % EVENTS_BETWEEN_CHECKS !== 0) return;
          const client = nodes.find(({ kind }) => kind === 'client');
          const others = (
            <>
              {client && <ClientPanel {...loaded} run={run} node={client} />}
              <EventPanel {...loaded} run={run} index={run.eventCount - 1} />
            </>
          );
          expect(renderToString(others)).not.toMatch(/\[object|NaN/);
        });
      }
    },
  );
};
