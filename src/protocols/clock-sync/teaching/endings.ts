import {
  type ClusterView,
  type Conclusion,
  type Condition,
  formatServers,
  type Micros,
  type NodeId,
} from '../../../kit/internal.ts';
import { formatMillis, formatOffset, readClock } from '../algorithm/clock.ts';
import { type Server, SOURCE } from '../algorithm/state.ts';
import { accuracyOf } from '../paper.ts';

type Cluster = ClusterView<Server>;

/** A server has lost its source after this many poll intervals without a usable reply. */
const SILENT_INTERVALS = 3;

const readingsOf = ({ running }: Cluster): readonly Micros[] =>
  running.map(({ localMicros, state }) => readClock(state.clock, localMicros));

/** Says how closely the running clocks agree, and which of them are no longer corrected. */
export const condition = (cluster: Cluster): Condition | null => {
  const [first, second] = cluster.running;
  if (!first || !second) return null;
  const readings = readingsOf(cluster);
  const skewMicros = Math.max(...readings) - Math.min(...readings);
  // The ending waits until drift is plainly more than the error of a measurement.
  const value = skewMicros > 2 * first.state.self.parameters.maxDelay ? 'apart' : 'close';
  const skew = `The running clocks differ by up to ${formatMillis(skewMicros)}`;
  // Play can go on showing this sentence while the skew grows.
  const reached = `The skew between the running clocks has reached ${formatMillis(skewMicros)}.`;
  const nodes = cluster.where(
    ({ self, silentIntervals }) => self.id !== SOURCE && silentIntervals >= SILENT_INTERVALS,
  );
  // On a lossy or slow network, the next poll may succeed.
  if (nodes.length > 0 && cluster.world.badNetwork)
    return {
      kind: 'missed-polls',
      label: 'Drifting',
      harm: 'divergence',
      nodes,
      value,
      text: `${formatServers(nodes, 'has', 'have')} had no usable reply to the last polls, and a clock drifts until one arrives. ${reached}`,
    };
  if (nodes.length > 0)
    return {
      kind: 'drifting',
      label: 'Drifting',
      harm: 'divergence',
      nodes,
      value,
      text: `${formatServers(nodes, 'gets', 'get')} no corrections, so nothing limits the drift. ${reached}`,
    };
  // The skew changes at every instant, whereas its bound stays true.
  const boundMicros = 2 * accuracyOf(first.state.self.parameters);
  const bound = `The running clocks agree to within the bound 2D = ${formatMillis(boundMicros)}`;
  return {
    kind: 'polling',
    label: 'Synchronised',
    harm: null,
    value,
    text: `${skewMicros <= boundMicros ? bound : skew}. Polling never ends, because clocks drift again after every correction.`,
  };
};

/** Returns a server's first large correction of one kind, once it is complete. */
export const findCorrection = (
  cluster: Cluster,
  id: NodeId,
  kind: 'slew' | 'step',
): Conclusion | null => {
  const found = cluster
    .notes<{ byMicros: Micros }>(kind)
    .find(
      ({ data, node, server }) =>
        node === id && Math.abs(data.byMicros) > server.self.parameters.maxDelay,
    );
  if (!found || condition(cluster)?.kind !== 'polling') return null;
  const { clock } = found.server;
  const { localMicros } = cluster.world.node(id);
  if (readClock(clock, localMicros) !== localMicros + clock.offsetMicros) return null;
  const value = found.data.byMicros;
  const source =
    found.server.self.parameters.algorithm === 'berkeley'
      ? `was told its offset from the average by ${SOURCE}`
      : `measured its offset from ${SOURCE}`;
  return {
    kind,
    nodes: [id],
    value,
    text: `${id} ${source} and ${kind === 'slew' ? 'slewed' : 'stepped'} its clock by ${formatOffset(value)}`,
  };
};
