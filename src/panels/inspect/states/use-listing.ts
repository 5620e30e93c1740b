import { useCallback, useMemo } from 'react';
import { loadListing } from '../../../kit/algorithm/parse.ts';
import { chooseLine } from '../../../session/algorithm/chosen-line.ts';
import { listingFor } from '../../../session/algorithm/find-line.ts';
import { showSideView } from '../../../session/page/side-view.ts';
import type { Run } from '../../../sim/run/run.ts';
import { useAsync } from '../../common/use-async.ts';
import type { ChartEdge } from './chart-graph.ts';
import { lineOfEdge } from './edge-line.ts';
import type { Chart } from './load-charts.ts';

/** Returns a function that gives the action that shows an edge's line in the Algorithm tab, if it has one. */
export const useEdgeOpener = ({ protocol, scenario }: Run, chart: Chart, hasAlgorithm: boolean) => {
  const { value: listing } = useAsync(
    useCallback(
      async () => (hasAlgorithm ? loadListing(protocol) : null),
      [protocol, hasAlgorithm],
    ),
  );
  const variant = useMemo(
    () => listingFor(listing ?? [], protocol, scenario),
    [listing, protocol, scenario],
  );
  return (edge: ChartEdge): (() => void) | undefined => {
    const line = lineOfEdge(variant, edge, 'read' in chart);
    if (line === undefined) return undefined;
    return () => {
      chooseLine(line.id);
      showSideView('algorithm');
    };
  };
};
