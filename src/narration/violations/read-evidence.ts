import { resultText } from '../../kit/presentation/words.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { isRead } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { EvidencePlace } from '../../sim/protocol/monitor.ts';
import type { NodeState } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { isStaleRead } from '../clients/reply-tags.ts';
import { nodeDescriptionOf, storedValue } from '../cluster/descriptions.ts';
import { clusterMembersOf } from '../cluster/partitions.ts';
import { lastRequestOfClient } from './unchanged-evidence.ts';

/** A read on a client's card that shows a violation, and the server that answered it. */
export interface ViolatingRead {
  readonly client: NodeId;
  readonly server: NodeId;
  /** For the read that was wrong, what its server answered: `Answered x=1 before it got x=2`. */
  readonly answer?: string;
}

const valueIn = (run: Run, state: NodeState, { operation }: OperationRecord): string | null =>
  operation.kind === 'get'
    ? storedValue(nodeDescriptionOf(run.protocol, state), operation.key)
    : null;

/** What was true when a read was answered. */
interface ReplyFacts {
  readonly wasStale: boolean;
  /**
   * The value that the answering server itself stored, if its state is known. A coordinator may have answered with
   * another server's value.
   */
  readonly stored: string | null | undefined;
}

/**
 * A cache, because these facts are read in every frame, and a long run has to simulate an old event again to get them.
 */
const replyFacts = new WeakMap<OperationRecord, ReplyFacts>();

const factsOf = (run: Run, read: OperationRecord): ReplyFacts => {
  const known = replyFacts.get(read);
  if (known) return known;
  const reply = run.records.at(read.completedByEvent ?? 0);
  const state = reply?.kind === 'deliver' ? run.records.at(reply.message.cause)?.after : null;
  const facts = {
    wasStale: isStaleRead(run, read),
    stored: state ? valueIn(run, state, read) : undefined,
  };
  replyFacts.set(read, facts);
  return facts;
};

/** Says what a server answered and, if it has since received a newer value, that value. */
const describeAnswer = (run: Run, read: OperationRecord, server: NodeId): string => {
  const { operation, result } = read;
  if (operation.kind !== 'get' || result?.kind !== 'value')
    return `Answered ${(result && resultText(result)) || '“empty”'}`;
  const { stored } = factsOf(run, read);
  const present = valueIn(run, run.world.node(server).state, read);
  const isRepaired = stored !== undefined && present && ![stored, result.value].includes(present);
  const answer = result.value ? `${operation.key}=${result.value}` : '“empty”';
  return `Answered ${answer}${isRepaired ? ` before it got ${operation.key}=${present}` : ''}`;
};

/**
 * Lists the answered reads on the client cards that a violation highlights (`framed`), and the latest stale read on any
 * card. They are listed until their clients send another request, even if the servers have been repaired.
 */
export const listViolatingReads = (
  run: Run,
  framed: readonly EvidencePlace[],
): readonly ViolatingRead[] => {
  const reads = clusterMembersOf(run.world)
    .clients.flatMap((client) => lastRequestOfClient(run, client) ?? [])
    .filter(
      ({ completedByEvent, operation, outcome }) =>
        isRead(operation.kind) && outcome === 'ok' && (completedByEvent ?? 0) < run.eventCount,
    )
    .sort((one, other) => (one.completedByEvent ?? 0) - (other.completedByEvent ?? 0));
  const wrong =
    reads.findLast((read) => factsOf(run, read).wasStale) ??
    reads.find(({ client }) => client === framed.at(-1)?.node);
  return reads.flatMap((read) => {
    const { answeredBy: server, client } = read;
    if (!server || !run.world.nodeIds.includes(server)) return [];
    if (read === wrong) return { client, server, answer: describeAnswer(run, read, server) };
    return framed.some(({ node }) => node === client) ? { client, server } : [];
  });
};
