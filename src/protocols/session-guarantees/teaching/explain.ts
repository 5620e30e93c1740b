import {
  carrierDescriber,
  defineWhyNot,
  describeObstacles,
  explainClientWait,
  formatCount,
  formatList,
  narrator,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { describeVersionedStore, formatWrite } from '../../families/causal/store.ts';
import { formatVector, laggingEntries } from '../../families/causal/vectors.ts';
import { replicaNode } from '../algorithm/replica.ts';
import { failedCheck } from '../algorithm/sessions.ts';
import type { Message, Write } from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';
import { copyPresentation } from './replicas.ts';

/** Describes a replica for the stage and the inspector. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const server = replicaNode.of(state);
  const { clock, log, vector, waiting } = server;
  return nodeDescription({
    ...describeVersionedStore(server),
    role: waiting.size > 0 ? 'Catching up' : 'Replica',
    ...(waiting.size > 0 ? { tone: 'active' } : {}),
    belief: `has ${formatCount(log.length, 'write')}`,
    fields: {
      vector: formatVector(vector),
      'Lamport clock': clock,
      'clients waiting': [...waiting.keys()].join(', ') || 'none',
    },
  });
};

const onlyWrite = ([first, ...rest]: readonly Write[]): string | undefined =>
  first === undefined || rest.length > 0 ? undefined : formatWrite(first);

/** Labels a message. */
export const describeMessage = carrierDescriber<Message>(copyPresentation, {
  exchange: ({ vector }) => ['heartbeat', `PULL ${formatVector(vector)}`],
  writes: ({ writes }) => ['data', `WRITES ${onlyWrite(writes) ?? `×${writes.length}`}`],
});

/** One side of a partition serves the sessions whose writes it has. */
export const describePart: Protocol['describePart'] = (size, total) => {
  if (size === 0) return { text: 'has no running replica', brief: 'down', able: false };
  return size === total
    ? { text: 'can serve every session', brief: 'available', able: true }
    : {
        text: 'can serve its own sessions',
        brief: 'own sessions',
        needsPartition: true,
        able: 'partly',
      };
};

/** Explains an event. */
export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({ text: 'restarts and recovers its log and version vector from disk' }),
});

/** Explains which writes each waiting request needs. */
export const whyNot = defineWhyNot(replicaNode.read, (server, around) =>
  [...server.waiting].flatMap(([client, request]) => {
    const check = failedCheck(server, request);
    if (check === null) return [];
    const origins = laggingEntries(server.vector, check.needed);
    return {
      ...explainClientWait(
        client,
        `Why has ${around.id} not replied to ${client}?`,
        `to enforce ${check.name} it needs ${formatVector(check.needed)}, but it has ${formatVector(server.vector)}`,
        `the missing writes were accepted by ${formatList(origins)}, and ${describeObstacles(origins, around)}`,
      ),
      statement: `for writes that ${client}’s session needs`,
      peers: origins,
    };
  }),
);
