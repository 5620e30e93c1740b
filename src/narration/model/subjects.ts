import type { StopSubject } from '../../scenario/stories/subject.ts';
import { keysOf, type Operation } from '../../sim/clients/operation.ts';
import { endsOfMessage } from '../../sim/data/identifiers.ts';
import type { NoteEffect } from '../../sim/machine/effect.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import { type Intervention, namedIn } from '../../sim/scenario/intervention.ts';
import { withoutRoutineMessages } from '../cluster/routine-messages.ts';
import type { CaptionClaim } from './claim.ts';
import type { ClaimEvidence } from './evidence.ts';

type Part = Partial<StopSubject> | undefined;

/**
 * Merges parts into one subject (the nodes, keys, requests and messages that the stage emphasises), in order and
 * without repetitions.
 */
export const mergeStopSubjects = (...parts: readonly Part[]): StopSubject => ({
  nodes: [...new Set(parts.flatMap((part) => part?.nodes ?? []))],
  keys: [...new Set(parts.flatMap((part) => part?.keys ?? []))],
  requests: [...new Set(parts.flatMap((part) => part?.requests ?? []))],
  messages: [...new Set(parts.flatMap((part) => part?.messages ?? []))],
  callout: parts.find((part) => part?.callout)?.callout,
});

/** Returns the messages that some events delivered. */
export const messagesDeliveredBy = (records: readonly EventRecord[]): readonly MessageInFlight[] =>
  records.flatMap((record) => (record.kind === 'deliver' ? record.message : []));

/**
 * Returns the messages to emphasise for a step: those that its events sent, or else those that caused it. Routine
 * messages, such as heartbeats, are used only if there are no others.
 */
export const messagesOfStep = (
  protocol: Protocol,
  records: readonly EventRecord[],
): readonly MessageInFlight[] => {
  const groups = [records.flatMap(({ sent }) => sent), messagesDeliveredBy(records)].map((group) =>
    group.filter(({ from, to }) => from !== to),
  );
  const notable = groups.map((group) => withoutRoutineMessages(protocol, group));
  return [...notable, ...groups].find((group) => group.length > 0) ?? [];
};

/** Returns a note's server, callout and keys, given the operation that led to it. */
export const subjectOfNote = (
  node: string,
  { callout, data }: NoteEffect,
  operation?: Operation,
): Part => ({
  nodes: [node],
  keys: typeof data?.['key'] === 'string' ? [data['key']] : operation ? keysOf(operation) : [],
  callout: callout ? { node, text: callout } : undefined,
});

/** Returns the nodes and keys that an action names. */
export const subjectOfAction = (action: Intervention): Part => ({
  nodes: ('message' in action && endsOfMessage(action.message)) || namedIn(action),
  keys: action.kind === 'operation' ? keysOf(action.operation) : [],
});

const subjectOfEvidence = (evidence: ClaimEvidence): Part => {
  switch (evidence.kind) {
    case 'replicas': {
      const { key, replicas } = evidence;
      const sides = replicas.kind === 'conflict' ? replicas.sides : [replicas];
      const position = replicas.kind === 'equal' ? undefined : replicas.position;
      const name = position?.kind === 'versions' ? position.name : key;
      return { nodes: sides.flatMap(({ nodes }) => nodes), keys: name === null ? [] : [name] };
    }
    case 'values':
      return { keys: evidence.key === null ? [] : [evidence.key] };
    case 'discarded':
      return {
        nodes: evidence.nodes,
        keys: evidence.writes.flatMap(({ position }) =>
          position.kind === 'versions' ? position.name : [],
        ),
      };
    case 'ability':
      return { nodes: evidence.sides.flatMap(({ isAble, nodes }) => (isAble ? [] : nodes)) };
    case 'leads':
      return { nodes: [evidence.node] };
    case 'waiting':
      return { nodes: [evidence.client] };
  }
};

/** Returns the nodes, keys and request that a claim (a caption's statement) is about. */
export const subjectOfClaim = ({
  evidence,
  facts = {},
  nodes = [],
  request,
}: CaptionClaim): Part =>
  evidence
    ? { ...subjectOfEvidence(evidence), requests: request ? [request.id] : [] }
    : {
        requests: request ? [request.id] : [],
        nodes: [
          ...nodes,
          ...Object.values(facts).flatMap((fact) => (typeof fact === 'object' ? fact : [])),
        ],
        keys: request
          ? keysOf(request.operation)
          : typeof facts['key'] === 'string'
            ? [facts['key']]
            : [],
      };
