import type { OperationRecord } from '../../sim/clients/operation.ts';
import { skipsIn } from '../../sim/clients/skips.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { effectsByKind } from '../../sim/machine/effects-by-kind.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { isDestruction } from '../../sim/scenario/intervention.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import type { ElectionDuringWait, OutageDuringWait, RequestWaitBreakdown } from './request-wait.ts';

/** Lists the crashes and pauses before an event, each until its server ran again. */
const listOutages = ({ interventions }: Run, endEvent: number): readonly OutageDuringWait[] => {
  const ended: OutageDuringWait[] = [];
  const lasting = new Map<NodeId, OutageDuringWait>();
  const destroyed = new Set<NodeId>();
  for (const { atMicros, entry, index, node } of interventions) {
    if (index >= endEvent || node === null) continue;
    const { kind } = entry.intervention;
    const outage = lasting.get(node);
    if (isDestruction(entry.intervention)) destroyed.add(node);
    const ends =
      outage?.status === 'down'
        ? kind === 'restart' && !destroyed.has(node)
        : kind === 'resume' || kind === 'kill';
    if (outage && ends) {
      ended.push({ ...outage, toMicros: atMicros });
      lasting.delete(node);
    }
    if ((kind === 'kill' || kind === 'pause') && !lasting.has(node)) {
      const status = kind === 'kill' ? 'down' : 'paused';
      lasting.set(node, { node, status, fromMicros: atMicros, toMicros: null });
    }
  }
  return [...ended, ...lasting.values()];
};

/**
 * Returns the election that an event completes, if it makes its server a leader. Events without a note are skipped
 * first, since they cannot do that and describing a state is slow.
 */
const electionIn = ({ protocol }: Run, event: EventRecord): readonly ElectionDuringWait[] => {
  const { after, atMicros, before, effects, node } = event;
  if (!node || !isServerId(node) || !before || !after) return [];
  const { notes } = effectsByKind(effects);
  if (notes.length === 0) return [];
  const { leads, role } = nodeDescriptionOf(protocol, after);
  if (!leads || nodeDescriptionOf(protocol, before).leads) return [];
  return [{ node, atMicros, role, hasVotes: notes.some(({ quorum }) => quorum) }];
};

/** Returns the outages and elections from a request's start up to an event, and the servers that its client skipped. */
export const findOutagesAndElections = (
  run: Run,
  { client, completedByEvent, invokedAtMicros, invokedByEvent }: OperationRecord,
  endEvent: number,
): Pick<RequestWaitBreakdown, 'outages' | 'elections' | 'skips'> => {
  const events = [...run.records.between(invokedByEvent, endEvent)];
  return {
    outages: listOutages(run, endEvent).filter(
      ({ toMicros }) => toMicros === null || toMicros > invokedAtMicros,
    ),
    // List elections only if the protocol needs a leader. In other protocols, a server “leads” only one request, or
    // holds a lock.
    elections: run.protocol.needsLeader ? events.flatMap((event) => electionIn(run, event)) : [],
    // Exclude the event that ends the request, because it can also begin the client's next one.
    skips: events
      .filter(({ index, node }) => node === client && index < (completedByEvent ?? endEvent))
      .flatMap(skipsIn),
  };
};
