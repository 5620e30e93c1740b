import {
  coverageChecks,
  defineProperties,
  type EventRecord,
  fullQuorum,
  fullyConnected,
  isSameValue,
  keyPlace,
  localService,
  type Micros,
  type Monitor,
  mapFacts,
  monitorsOf,
  ms,
  type NodeId,
  type Obligation,
  type Operation,
  type Property,
  type RequestMessage,
  responseLiveness,
  type ServerChange,
  serverChanges,
  stateless,
  terminationLiveness,
  violation,
  withMemory,
} from '../../../kit/internal.ts';
import {
  formatObject,
  isEdit,
  objectIdOf,
  type ReplicatedObject,
  valuesOf,
} from '../algorithm/objects.ts';
import { replicaNode } from '../algorithm/replica.ts';
import type { Replica } from '../algorithm/state.ts';
import { covers, formatTag, type Vector } from '../algorithm/vectors.ts';
import { cite, type Parameters } from '../paper.ts';
import { type Intent, intentOf, intentWithoutText, Specification } from './specification.ts';

const properties = defineProperties('crdt', cite, {
  'strong-convergence': {
    cases: {
      noun: 'comparison of replicas with the same updates',
      plural: 'comparisons of replicas with the same updates',
    },
    title: 'Strong convergence',
    section: '§2.3',
    claim: 'Replicas that have applied the same updates have the same values, whatever the order.',
  },
  'meets-specification': {
    cases: { noun: 'update or merge', plural: 'updates and merges' },
    title: 'Values match the updates',
    section: '§3',
    claim:
      'Each value is the one that its data type specifies for the updates applied and their causal order.',
  },
  'no-lost-updates': {
    cases: { noun: 'write to a register with a value', plural: 'writes to registers with a value' },
    title: 'No lost updates',
    section: '§3.2',
    claim: 'A write to a register is replaced only by a write that causally follows it.',
  },
  'non-negative': {
    cases: { noun: 'decrease of a counter', plural: 'decreases of a counter' },
    title: 'Counters stay non-negative',
    section: '§3.1.4',
    claim: 'A guarded counter never falls below zero. Local checks cannot guarantee this.',
  },
  'eventual-delivery': {
    title: 'Eventual delivery',
    section: '§2.3',
    claim: 'While all replicas can reach each other, every update reaches every replica.',
  },
  available: {
    title: 'Availability',
    section: '§2',
    claim: 'A running replica answers every request without contacting another.',
  },
});

const always = monitorsOf(
  'always',
  mapFacts(serverChanges(replicaNode.read), (change) =>
    change.before?.objects === change.after.objects && change.before.vector === change.after.vector
      ? []
      : [change],
  ),
);

const strongConvergence = always(properties['strong-convergence'], () => {
  const replicas = new Map<NodeId, Pick<Replica, 'objects' | 'vector'>>();
  let wasCompared = false;
  const judge = withMemory(
    () => replicas,
    ({
      node,
      after: {
        objects,
        vector,
        self: { parameters },
      },
    }: {
      readonly node: NodeId;
      readonly after: Replica;
    }) => {
      replicas.set(node, { objects, vector });
      const [peer, twin] =
        [...replicas].find(
          ([id, other]) =>
            id !== node && covers(vector, other.vector) && covers(other.vector, vector),
        ) ?? [];
      wasCompared = peer !== undefined && objects.size > 0;
      if (peer === undefined) return null;
      for (const [id, own] of objects) {
        const theirs = twin?.objects.get(id);
        if (!isSameValue(valuesOf(own, parameters), valuesOf(theirs, parameters)))
          return violation(
            [node, peer],
            `${node} and ${peer} have applied the same updates, but ${own.key} is ${formatObject(own, parameters)} at ${node} and ${formatObject(theirs, parameters)} at ${peer}.`,
            'Same updates, different values',
            [
              { node: peer, place: keyPlace(own.key) },
              { node, place: keyPlace(own.key) },
            ],
          );
      }
      return null;
    },
  );
  return Object.assign(judge, { wasCase: () => wasCompared });
});

const tagsBetween = (from: Vector, to: Vector): readonly string[] =>
  Object.entries(to).flatMap(([replica, last]) =>
    Array.from({ length: last - (from[replica] ?? 0) }, (_, back) =>
      formatTag({ replica, sequence: last - back }),
    ),
  );

const requestedIn = (record: EventRecord): Operation | null =>
  record.kind === 'deliver' && record.message.message.type === 'request'
    ? (record.message.message as RequestMessage).operation
    : null;

/**
 * Checks each changed object against its specification. `judge` describes a violation or returns null.
 * `isCase` says whether an update of an object, given its earlier state, is evidence.
 */
const specificationMonitor = (
  property: Property,
  label: string,
  judge: (
    specification: Specification,
    object: ReplicatedObject,
    parameters: Parameters,
  ) => string | null,
  isCase: (before: ReplicatedObject | undefined) => boolean,
): Monitor =>
  always(property, () => {
    const intents = new Map<string, Intent>();
    const replicas = new Map<NodeId, Map<string, Specification>>();
    let wasCase = false;
    const see = ({ node, before, after }: ServerChange<Replica>, record: EventRecord) => {
      const operation = requestedIn(record);
      if (before !== null && operation !== null && isEdit(operation)) {
        const intent = intentOf(operation, before, after);
        intents.set(formatTag(intent), intent);
      }
      if (before === null)
        for (const update of after.initialUpdates ?? [])
          intents.set(formatTag(update), intentWithoutText(update));
      const specifications = (before && replicas.get(node)) ?? new Map<string, Specification>();
      replicas.set(node, specifications);
      const edited = new Set<string>();
      for (const intent of tagsBetween(before?.vector ?? {}, after.vector).flatMap(
        (tag) => intents.get(tag) ?? [],
      )) {
        const id = objectIdOf(intent.edit);
        if (!after.objects.has(id))
          return violation(
            [node],
            `${node} counts update ${formatTag(intent)} as applied, but does not store ${intent.edit.key}.`,
            'An applied update is missing',
            keyPlace(intent.edit.key),
          );
        if (!specifications.has(id)) specifications.set(id, new Specification());
        specifications.get(id)?.include(intent);
        edited.add(id);
      }
      wasCase = [...edited].some((id) => isCase(before?.objects.get(id)));
      const { parameters } = after.self;
      for (const [id, object] of after.objects) {
        const specification = specifications.get(id);
        const isChanged = edited.has(id) || object !== before?.objects.get(id);
        const problem = isChanged && specification && judge(specification, object, parameters);
        if (problem)
          return {
            ...violation(
              [node],
              `At ${node}, ${object.key} is ${formatObject(object, parameters)}, but ${problem}.`,
              label,
              keyPlace(object.key),
            ),
            // A write may replace one that it overlaps, so `no-lost-writes` makes its own judgement.
            discarded: [],
          };
      }
      return null;
    };
    return Object.assign(see, { wasCase: () => wasCase });
  });

const meetsSpecification = specificationMonitor(
  properties['meets-specification'],
  'Value does not match its updates',
  (specification, object, parameters) => {
    const expected = specification.check(object, parameters, true);
    return expected && `the updates it has applied should give ${expected}`;
  },
  () => true,
);

/** The property that separates the multi-value register from last writer wins. */
export const noLostUpdates = specificationMonitor(
  { ...properties['no-lost-updates'], about: 'acknowledged-writes' },
  'A write was silently discarded',
  (specification, object, parameters) => {
    const written =
      object.family === 'Register' ? specification.check(object, parameters, false) : null;
    const cause =
      parameters.registerType === 'lww' ? 'last writer wins has discarded an update: ' : '';
    return written && `${cause}no later write replaced any of the values ${written}`;
  },
  (before) => before?.family === 'Register',
);

const updateName = (replica: NodeId, sequence: number): string =>
  `update ${formatTag({ replica, sequence })}`;

/**
 * An update is owed once its source has made it, unless a crash undoes it there. The deadline does not
 * run while the receiver is still applying a backlog of operations.
 */
const onceIssued = (): Obligation => {
  const counts = new Map<NodeId, number>();
  const appliedAt = new Map<NodeId, Micros>();
  const issuedAt = new Map<string, Micros>();
  return {
    observe({ after, atMicros, before }) {
      const state = replicaNode.read(after);
      if (state === null) return;
      const { id } = state.self;
      const count = state.vector[id] ?? 0;
      const previous = counts.get(id) ?? 0;
      if (count > previous) issuedAt.set(updateName(id, count), atMicros);
      else if (state.log.length > (replicaNode.read(before)?.log.length ?? 0))
        appliedAt.set(id, atMicros);
      for (let undone = previous; undone > count; undone--) issuedAt.delete(updateName(id, undone));
      counts.set(id, count);
    },
    hasArisen: ({ name }) => issuedAt.has(name),
    owedSince: ({ name, server }) => {
      const sinceMicros = issuedAt.get(name);
      return sinceMicros === undefined ? null : Math.max(sinceMicros, appliedAt.get(server) ?? 0);
    },
  };
};

const eventualDelivery = terminationLiveness(properties['eventual-delivery'], {
  read: replicaNode.read,
  waiting: ({ vector }) => vector,
  waitsFor: ({ self, vector }) =>
    self.peers.map((peer) => updateName(peer, (vector[peer] ?? 0) + 1)),
  needs: ({ nodes }) => [fullyConnected(fullQuorum(nodes))],
  within: ({ parameters }) => 4 * Number(parameters['syncInterval']) + ms(500),
  patience: localService.patience,
  isAsynchronous: true,
  obligation: onceIssued,
});

/** The properties that hold under all non-Byzantine faults. */
export const guaranteed: readonly Monitor[] = [
  strongConvergence,
  meetsSpecification,
  eventualDelivery,
  responseLiveness(properties.available, localService),
];

/** A global invariant that convergence does not protect. */
export const nonNegative = always(
  {
    ...properties['non-negative'],
    requires: { counterType: 'guarded' },
    isCase: ({ after: { objects, self }, before }) =>
      [...objects].some(
        ([id, object]) =>
          object.family === 'Counter' &&
          Number(valuesOf(object, self.parameters)[0]) <
            Number(valuesOf(before?.objects.get(id), self.parameters)[0] ?? 0),
      ),
  },
  stateless(
    ({
      node,
      after: {
        objects,
        self: { parameters },
      },
    }) => {
      const negative = [...objects.values()].find(
        (object) => object.family === 'Counter' && Number(valuesOf(object, parameters)[0]) < 0,
      );
      return negative === undefined
        ? null
        : violation(
            [node],
            `At ${node}, ${negative.key} is ${formatObject(negative, parameters)}, although every decrement passed its local check.`,
            'The counter went below zero',
            keyPlace(negative.key),
          );
    },
  ),
);

/** Situations that random runs must reach. */
export const coverage = coverageChecks('crdt', cite, {
  concurrent: {
    title: 'Concurrent states are merged',
    section: '§2.2.1',
    claim: 'Each side of a merge has an update that the other lacks.',
    note: 'concurrent',
  },
  'held-back': {
    title: 'An operation is held back',
    section: '§2.2.2',
    claim: 'An operation arrives before one that it depends on.',
    note: 'held-back',
  },
});
