import {
  type EmittedNote,
  formatServers,
  inNodeOrder,
  operationIdOf,
  type PhaseStep,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { storeHorizonMicros } from '../../families/stores/fates.ts';
import type { Server } from '../algorithm/state.ts';
import { formatCopy, formatTimestamp, type Timestamp } from '../algorithm/timestamps.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';
import type { Phase } from './notes.ts';

type Step<Data = unknown> = PhaseStep<Server, Phase & Data>;

const subject = ({ data }: EmittedNote<Server, Phase>): string =>
  operationIdOf(data.operation.request);
const byOperation = ({ operation }: EmittedNote<Server>): string => operation ?? '';

/** The two round trips of a read or write. */
export const phases: TypedPhases<Server> = {
  charts,
  fate,
  condition,
  horizonMicros: storeHorizonMicros,
  commonStops: [],
  play: {
    report: 'whole',
    write: 'brief',
    'write-back': 'whole',
    'no-write-back': 'brief',
    completed: 'whole',
  },
  stops: {
    query: {
      subject,
      text: ({ data: { operation }, node }: Step) =>
        `Phase 1: ${node} sends QUERY ${operation.key} to every replica. ${operation.write === undefined ? 'Its own copy may be stale, so it looks for the newest value' : 'A write must first learn the highest timestamp, in order to exceed it'}.`,
    },
    report: {
      subject: byOperation,
      maxStops: 1,
      text: ({ nodes, server }: PhaseStep<Server>) =>
        `${formatServers(nodes, 'replies', 'reply')} with a VALUE and its timestamp. ${server.self.rules['abd/majority'] === false ? 'With majorities off, the coordinator has not waited for them' : 'The coordinator waits for a majority, because any two majorities overlap'}.`,
    },
    write: {
      notes: ['write-recorded'],
      subject,
      text: ({ data: { operation, stamp }, node }: Step<{ stamp: Timestamp }>) =>
        `Phase 2: ${node} sends STORE ${operation.key}=${operation.write ?? 'none'} with timestamp ${formatTimestamp(stamp)}, ${operation.answered.length > 1 ? `which is higher than any reported by ${formatServers(inNodeOrder(operation.answered))}` : 'chosen without hearing from another replica'}.`,
    },
    'write-back': {
      notes: ['read-recorded'],
      subject,
      text: ({ data: { operation }, node }: Step) =>
        `Phase 2: ${node} writes back the newest value, ${formatCopy(operation.key, operation.copy)}, with STORE. Otherwise a later read could return an older one.`,
    },
    'no-write-back': {
      notes: ['skip-write-back', 'return-without-write-back'],
      subject,
      text: ({ id, node }: Step) =>
        `${node} replies without a write-back, ${id === 'skip-write-back' ? 'because its whole quorum already has the same timestamp' : 'so a later read could return an older value'}.`,
    },
    completed: {
      subject,
      text: ({ data: { operation, quorum }, node }: Step) =>
        `${formatServers(inNodeOrder(operation.answered), 'has', 'have')} acknowledged the STORE. That is a quorum of ${quorum}, so ${node} replies without waiting for the rest.`,
    },
    'no-quorum': {
      subject,
      text: ({ cluster, data: { operation, quorum }, node }: Step) =>
        cluster.reachableFrom(node).length >= quorum
          ? null
          : `${node} needs ${quorum} replicas for phase ${operation.phase === 'query' ? 1 : 2}, but has only ${formatServers(inNodeOrder(operation.answered))}. ${operation.phase === 'query' ? 'The others may have completed a newer write' : 'A later read could still miss the value'}, so it must wait.`,
    },
  },
};
