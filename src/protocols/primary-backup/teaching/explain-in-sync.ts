import {
  describeObstacles,
  explainWait,
  formatList,
  type NodeDescription,
  nodeDescription,
  type Protocol,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { awaitedBackups, isBelowMinimum } from '../algorithm/in-sync.ts';
import type { Server } from '../algorithm/state.ts';

/** Returns the inspector's fields for the ISR, which are null without a controller. */
export const isrFields = ({ metadata, proposedIsr, role }: Server) => ({
  ISR: metadata?.isr.join(', ') ?? null,
  'proposed ISR': role === 'primary' ? (proposedIsr?.join(', ') ?? null) : null,
  'metadata version': metadata?.version ?? null,
});

/** Describes the controller, which holds no replica. */
export const describeController = (server: Server): NodeDescription => {
  const { epoch, metadata } = server;
  const isr = metadata?.isr ?? [];
  return nodeDescription({
    epoch,
    role: 'Controller',
    belief: `records ${formatList(isr)} as in sync in epoch ${epoch}`,
    value: isr.length > 3 ? `ISR of ${isr.length}` : `ISR ${isr.join(' ')}`,
    replica: undefined,
    fields: { epoch, primary: metadata?.primary ?? 'none', ...isrFields(server) },
  });
};

/** Says whether the servers on one side of a partition can commit writes under a controller. */
export const describeIsrPart = (
  servers: readonly Server[],
): ReturnType<Protocol['describePart']> => {
  const ids = servers.map(({ self }) => self.id);
  const unable = (text: string) => ({ text, brief: 'unavailable', able: false });
  const able = { text: 'can commit writes', brief: 'available', able: true };
  const commitsAlready = (server: Server): boolean =>
    server.role === 'primary' &&
    !isBelowMinimum(server) &&
    (!server.waits || awaitedBackups(server).every((id) => ids.includes(id)));
  if (servers.some(commitsAlready)) return able;
  const controller = servers.find((server) => server.controller === server.self.id);
  if (controller === undefined) return unable('cannot reach the controller');
  const { metadata, minInSync, self } = controller;
  if (servers.length - 1 < minInSync) return unable('has too few replicas');
  const canElect = self.parameters.uncleanElection || metadata?.isr.some((id) => ids.includes(id));
  return canElect ? able : unable('has no in-sync replica');
};

/** Explains a missing primary, an ISR below its minimum, or an unanswered ISR proposal. */
export const explainIsrWaits = (server: Server, around: Surroundings): readonly Wait[] => {
  const { controller, metadata, minInSync, proposedIsr, role, self } = server;
  if (controller === null || metadata === null) return [];
  const members = `the ISR contains only ${formatList(metadata.isr)}`;
  if (role === 'controller' && metadata.primary === null)
    return [
      {
        ...explainWait('Why is there no primary?', members, 'no member has a live session'),
        statement: 'for a member of the ISR to return',
        peers: metadata.isr,
      },
    ];
  if (role !== 'primary') return [];
  const waits: Wait[] = [];
  if (isBelowMinimum(server)) {
    const question = `Why does ${self.id} reject writes?`;
    waits.push({
      ...explainWait(question, members, `its minimum size is ${minInSync}`),
      statement: `for the ISR to have ${minInSync} members`,
    });
  }
  if (proposedIsr !== null) {
    const obstacle =
      around.reach(controller) === 'open' ? '' : describeObstacles([controller], around);
    const question = `Why has ${self.id} not changed the ISR?`;
    waits.push({
      ...explainWait(question, 'the controller must confirm the change', obstacle),
      statement: 'for the controller to confirm the ISR',
      peers: [controller],
    });
  }
  return waits;
};
