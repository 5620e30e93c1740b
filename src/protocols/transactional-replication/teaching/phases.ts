import {
  type EmittedNote,
  formatServers,
  type NodeId,
  operationIdOf,
  type PhaseStep,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { writesText } from '../../families/commit/transactions.ts';
import { storeHorizonMicros } from '../../families/stores/fates.ts';
import type { Access, Server } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';
import type { About, Conflict, Written } from './notes.ts';

type Step<Data = unknown> = PhaseStep<Server, About & Data>;
type Missing = { readonly awaited: readonly NodeId[] };

const subject = ({ data }: EmittedNote<Server, About>): string => operationIdOf(data.owner.request);

/** The phases of a transaction: locking, then two-phase commit. */
export const phases: TypedPhases<Server> = {
  decisions: ['conflict', 'time-out', 'abort'],
  charts,
  fate,
  condition,
  horizonMicros: storeHorizonMicros,
  commonStops: [],
  play: { lock: 'whole' },
  stops: {
    read: {
      subject,
      text: ({ data, node }: Step<Access>) =>
        `Read one: ${node} locks and reads only its own copy of ${data.key}. That is enough if every write locks all copies.`,
    },
    lock: {
      notes: ['request-locks'],
      subject,
      when: ({ data }: EmittedNote<Server, Access>) => data.mode === 'write',
      text: (step: Step<Access>) =>
        `Write all: ${step.node} sends LOCK ${step.data.key} for transaction ${subject(step)}. A write must lock every copy, because a reader may use any one.`,
    },
    conflict: {
      subject,
      // A stop waits for its messages to leave, and the lock can be released meanwhile.
      text: (step: Step<Conflict>) =>
        step.notes.every(({ data, node }) =>
          step.cluster
            .where(({ locks }) => locks.some(({ owner }) => owner.id === data.blocker.id))
            .includes(node),
        )
          ? `${step.node} cannot lock ${step.data.key} for ${subject(step)}, because ${operationIdOf(step.data.blocker.request)} holds a conflicting lock there.`
          : null,
    },
    die: {
      subject,
      text: (step: Step<Conflict>) =>
        `Wait-die: ${subject(step)} is younger than ${operationIdOf(step.data.blocker.request)}, so ${step.node} refuses it. Only an older transaction may wait, which rules out a cycle.`,
    },
    prepare: {
      notes: ['request-votes'],
      subject,
      text: (step: Step<Written & Missing>) =>
        `${subject(step)} has its locks, so ${step.node} starts two-phase commit: it sends PREPARE with ${writesText(step.data.writes)} to ${formatServers(step.data.awaited)}.`,
    },
    'vote-yes': {
      subject,
      text: (step: Step) =>
        `${formatServers(step.nodes, 'votes', 'vote')} YES on ${subject(step)}, and must now keep the locks until the decision arrives.`,
    },
    commit: {
      subject,
      text: (step: Step) =>
        `No vote is outstanding, so ${step.node} commits ${subject(step)} and replies. COMMIT tells the voters to apply the writes and release the locks.`,
    },
    'time-out': {
      text: ({ data, node }: PhaseStep<Server, Missing>) =>
        `${node} times out waiting for ${formatServers(data.awaited)}. It cannot tell a deadlock from a failure, so it aborts the transaction.`,
    },
    'skip-copies': {
      text: ({ data, node }: PhaseStep<Server, Missing>) =>
        `${node} times out and continues without ${formatServers(data.awaited)}, where the write may now be missed.`,
    },
    abort: {
      subject,
      isResult: true,
      text: (step: Step) =>
        `${step.node} aborts ${subject(step)} and releases its locks, so that other transactions can proceed.`,
    },
    'drop-locks': {
      subject,
      text: (step: Step) =>
        `${formatServers(step.nodes, 'times out and drops', 'time out and drop')} the locks of ${subject(step)}. That is safe before voting, because a replica can still vote No.`,
    },
  },
};
