import {
  type Figures,
  latestKey,
  recentEvents,
  sequenceDiagram,
  versionGraph,
} from '../../../kit/internal.ts';
import { type Message, multiMasterNode, type Server } from '../algorithm/multi-master.ts';
import { dominates, isSameWrite } from '../algorithm/versions.ts';

/** The versions of the key used last, with their version vectors and timestamps. */
export const figures: Figures = (input) => {
  const servers = input.nodes.flatMap(({ state }) => multiMasterNode.read(state) ?? []);
  const events = recentEvents(input);
  const key = latestKey(events) ?? servers.flatMap(({ items }) => [...items.keys()])[0] ?? 'x';
  const stored = ({ items }: Server) => items.get(key)?.versions ?? [];
  const states = [...events.flatMap(({ after }) => multiMasterNode.read(after) ?? []), ...servers];
  const history = new Map(
    states.flatMap(stored).map((version) => [`${version.stamp.node} ${version.vector}`, version]),
  );
  const versions = [...history].map(([id, version]) => ({
    id,
    vector: version.vector,
    text: `${key}=${version.value ?? 'deleted'}`,
    clock: `[${version.vector.join(', ')}] at ${version.stamp.time / 1_000} ms`,
    holders: servers
      .filter((server) => stored(server).some((each) => isSameWrite(each, version)))
      .map(({ self }) => self.id),
  }));
  const graph = versionGraph(versions, (later, earlier) => dominates(later.vector, earlier.vector));
  return [
    { id: 'versions', title: 'Versions', subtitle: '[version vector] at timestamp', ...graph },
    {
      id: 'messages',
      title: 'Messages',
      diagrams: [sequenceDiagram<Message>(input, { phases: { exchange: 'sync' } })],
      isPreferred: versions.length === 0,
    },
  ];
};
