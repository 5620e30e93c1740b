import type { NodeView, WorldView } from '../../sim/protocol/world-view.ts';
import type { DurabilityCheckedCluster } from '../lookahead/durability.ts';

/**
 * Wraps a cluster so that `onRead` is called whenever the time or a server's clock is read. It is also called at once
 * if the Durability verdict is waiting for its deadline.
 */
export const withClockReadListener = (
  cluster: DurabilityCheckedCluster,
  onRead: () => void,
): DurabilityCheckedCluster => {
  const watch = <Node extends Pick<NodeView, 'localMicros'>>(node: Node): Node => ({
    ...node,
    get localMicros() {
      onRead();
      return node.localMicros;
    },
  });
  const world = new Proxy(cluster.world, {
    get: (target, name: keyof WorldView) => {
      if (name === 'nowMicros') onRead();
      if (name === 'node') return (id: string) => watch(target.node(id));
      const member = target[name];
      return typeof member === 'function' ? member.bind(target) : member;
    },
  });
  if (cluster.lostWrites?.()?.verdict.kind === 'undecided') onRead();
  const servers = cluster.servers.map(watch);
  return { ...cluster, world, servers, running: servers.filter(({ status }) => status === 'up') };
};
