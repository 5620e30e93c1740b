import {
  type ComparedServer,
  comparedServers,
  compareReplicas,
  ofKind,
  readReplicas,
} from '../../check/replicas/comparison.ts';
import {
  type AgreeingReplicas,
  groupBy,
  type ReplicaDifferencePosition,
} from '../../check/replicas/difference.ts';
import { formatList, formatServers } from '../../kit/presentation/words.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { copiesWrittenByRequest, storedCopiesOf } from '../cluster/copies.ts';
import { usualMessageDelayOf } from '../cluster/delay.ts';
import { harmSeverityOf } from '../model/harm.ts';
import { UNMARKED_STOP_DEFAULTS } from '../model/stop.ts';
import { type CaptionTopic, captionTopicOf, type PlayCaption } from '../model/topics.ts';
import { describeReplicas } from '../outcomes/replica-sentences.ts';
import { loadedNarrator } from '../stops/narrator.ts';

/**
 * A conflict gets a caption only after this many message delays. A shorter conflict is ended by messages that are
 * already in flight, so only its resolution is reported.
 */
const DELAYS_TO_LAST = 2;
const MAX_NAMED_SIBLINGS = 4;

/** A divergence: replicas that conflict at a `position`, or else siblings or a split brain. */
interface Divergence extends Pick<PlayCaption, 'text' | 'implies'> {
  readonly position?: ReplicaDifferencePosition;
  readonly sides?: readonly AgreeingReplicas[];
  readonly topic: CaptionTopic;
  readonly holdings: readonly string[];
}

const serversOf = ({ world }: Run): readonly ComparedServer[] =>
  world.nodeIds.filter(isServerId).map((id) => world.node(id));

/** Returns the conflicts between the running replicas at the moment shown. */
export const findReplicaConflicts = (run: Run): readonly Divergence[] =>
  (compareReplicas(run.protocol, serversOf(run))?.conflicts ?? []).map((conflict) => {
    const { position, sides } = conflict;
    // Do not mention servers that are only behind. They soon join a side, which would make the sentence false.
    const replicas = { ...conflict, behind: [] };
    return {
      position,
      sides,
      topic: captionTopicOf.conflict(position),
      text: describeReplicas({ kind: 'replicas', replicas, key: null, value: null }).text,
      holdings: sides.flatMap(({ detail, labels, nodes }) =>
        nodes.map((id) => JSON.stringify([id, position, labels, detail])),
      ),
    };
  });

/**
 * Returns the labels that have more versions than there were requests for them, because each attempt at a retried
 * request made a version.
 */
const findDuplicates = (
  labels: readonly string[],
  { eventCount, operations, protocol }: Run,
): readonly string[] =>
  labels.filter((label, index) => {
    const { length: earlier } = labels.slice(0, index).filter((each) => each === label);
    if (earlier === 0) return false;
    const { length: requests } = operations.filter(
      ({ invokedByEvent, operation }) =>
        invokedByEvent < eventCount &&
        copiesWrittenByRequest(protocol, operation).some((each) => each.label === label),
    );
    return requests > 0 && earlier >= requests;
  });

const describeSiblings = (key: string, labels: readonly string[], run: Run): string => {
  const duplicates = findDuplicates(labels, run);
  if (duplicates.length === labels.length - 1)
    return `${labels.length} versions of ${labels[0]} as siblings, because the write was retried and each attempt made a version`;
  if (labels.length > MAX_NAMED_SIBLINGS)
    return `${labels.length} concurrent versions of ${key} as siblings, for a client to reconcile`;
  const writes = duplicates.reduce((rest, label) => rest.toSpliced(rest.indexOf(label), 1), labels);
  const rest =
    duplicates.length === 0
      ? 'for a client to reconcile'
      : `with ${duplicates.length > 1 ? 'duplicates' : 'a duplicate'} of ${formatList([...new Set(duplicates)])} from a retry`;
  return `the concurrent writes ${formatList(writes)} as siblings, ${rest}`;
};

/**
 * Finds the keys for which a running replica keeps several versions. It reads the displayed copies, because a CRDT
 * keeps its siblings inside one state.
 */
const findSiblings = (run: Run): readonly Divergence[] => {
  const { protocol } = run;
  const servers = comparedServers(protocol, serversOf(run));
  if (ofKind(readReplicas(protocol, servers.slice(0, 1)), 'versions').length === 0) return [];
  const held = servers.flatMap(({ id, state }) => {
    const versions = storedCopiesOf(protocol, state).copies.flatMap((copy) =>
      copy.place.kind === 'key' && copy.state === 'applied' && copy.version !== undefined
        ? { key: copy.place.key, label: copy.label }
        : [],
    );
    return groupBy(versions, ({ key }) => key).flatMap(([first, ...others]) =>
      first && others.length > 0
        ? { id, key: first.key, labels: [first, ...others].map(({ label }) => label).sort() }
        : [],
    );
  });
  return groupBy(held, ({ key }) => key).map((holders) => {
    const { key, labels } = holders.reduce((most, each) =>
      each.labels.length > most.labels.length ? each : most,
    );
    const nodes = holders.flatMap((each) => (isSameValue(each.labels, labels) ? each.id : []));
    return {
      topic: captionTopicOf.siblings(key, labels.length),
      implies: labels.slice(2).map((_, index) => captionTopicOf.siblings(key, index + 2)),
      text: `${formatServers(nodes, 'keeps', 'keep')} ${describeSiblings(key, labels, run)}.`,
      holdings: nodes.map((id) => JSON.stringify([id, key, labels])),
    };
  });
};

const findSplitBrain = (run: Run): readonly Divergence[] => {
  const { nodes = [], text } = loadedNarrator(run)?.splitBrainIn(run) ?? {};
  return text ? [{ topic: captionTopicOf.splitBrain, text, holdings: [`leaders ${nodes}`] }] : [];
};

/** A conflict, siblings or a split brain that exist at the moment shown. */
export interface UnresolvedReplicaConflict {
  readonly playCaption: PlayCaption;
  /** The time from which Play may show this conflict's caption. */
  readonly dueMicros: Micros;
}

/**
 * Returns the conflicts, siblings and split brain at the moment shown. `before` is the previous frame's result, whose
 * due times are kept.
 */
export const unresolvedConflictsAt = (
  run: Run,
  before: readonly UnresolvedReplicaConflict[],
): readonly UnresolvedReplicaConflict[] =>
  [...findReplicaConflicts(run), ...findSiblings(run), ...findSplitBrain(run)].map(
    ({ position, sides: _, topic, ...wording }) => ({
      playCaption: {
        ...wording,
        topics: [topic],
        gravity: harmSeverityOf('divergence'),
        stop: {
          ...UNMARKED_STOP_DEFAULTS,
          type: 'outcome',
          kind: 'diverged',
          text: wording.text,
          event: run.eventCount - 1,
          atMicros: run.nowMicros,
        },
      },
      dueMicros:
        before.find(({ playCaption }) => playCaption.topics?.includes(topic))?.dueMicros ??
        run.nowMicros +
          (position || topic === captionTopicOf.splitBrain
            ? DELAYS_TO_LAST * usualMessageDelayOf(run.scenario)
            : 0),
    }),
  );

/**
 * Whether the servers that a Play caption names still store what it says. More servers may have joined their sides
 * since.
 */
export const isConflictUnresolved = (
  { holdings = [] }: PlayCaption,
  open: readonly UnresolvedReplicaConflict[],
): boolean =>
  open.some(({ playCaption }) => holdings.every((each) => playCaption.holdings?.includes(each)));

/**
 * Returns the topics of the conflicts that a caption about damage already covers: conflicting decisions, and conflicts
 * between the logs of the `named` servers.
 */
export const conflictsCoveredByDamageReport = (
  run: Run,
  named: readonly NodeId[] = [],
): readonly CaptionTopic[] =>
  findReplicaConflicts(run).flatMap(({ position, sides = [], topic }) => {
    const { length } = sides.filter(({ nodes }) => nodes.some((id) => named.includes(id)));
    return position?.kind === 'decisions' || (position?.kind === 'log' && length > 1) ? topic : [];
  });
