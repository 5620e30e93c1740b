import {
  alike,
  formatTruncatedList,
  inNodeOrder,
  type NodeId,
  type NoteOf,
  operationIdOf,
  phaseBuilder,
  type Sentence,
  type StepOf,
  say,
  type TypedPhases,
  withVerb,
} from '../../../kit/internal.ts';
import { storeHorizonMicros } from '../../families/stores/fates.ts';
import type { Server } from '../algorithm/replica.ts';
import { emptyItem, formatDot, formatItem, isSameDot } from '../algorithm/versions.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';
import { formatFallbacks, type note } from './notes.ts';
import { notesIn } from './read-notes.ts';

type Put = NoteOf<Server, typeof note, 'create-version' | 'siblings-settled'>;
type Progress = NoteOf<
  Server,
  typeof note,
  'await-quorum' | 'acknowledge' | 'return-value' | 'siblings-read' | 'abandon'
>;
type Arrival = NoteOf<Server, typeof note, 'store-copy' | 'hint-kept' | 'hint-delivered'>;

const phase = phaseBuilder<Server, typeof note>();

const byRequest = ({ data }: Put | Progress): string => operationIdOf(data.request);
const copyOf = ({ data }: Arrival | Progress): string => formatItem(data.key, data.item);
const distinct = (ids: readonly NodeId[]): readonly NodeId[] => inNodeOrder([...new Set(ids)]);

const targetsOf = (step: Put | Progress): readonly NodeId[] =>
  distinct(
    step.server.requests.get(byRequest(step))?.asked.map(({ server }) => server) ?? [],
  ).filter((id) => id !== step.node);

const describePut = (step: StepOf<Put>): Sentence => {
  const {
    cluster,
    data: { client, dot, key },
    id,
    node,
    server: { self },
  } = step;
  const sends = say`version ${{ dot: formatDot(dot) }} of ${{ key }} and sends PUT to ${{ to: targetsOf(step) }}`;
  const first = notesIn(cluster, 'create-version', 'siblings-settled', 'discard-write').find(
    ({ data }) => operationIdOf(data.request) === byRequest(step),
  );
  if (first && !isSameDot(first.data.dot, dot))
    return say`For ${{ client }}’s retry, ${{ node }} creates ${sends}. It is the same write, whose first attempt was not rolled back.`;
  const needed = Math.min(self.parameters.W, self.parameters.N, self.peers.length + 1);
  return say`The coordinator ${{ node }} ${id === 'create-version' ? 'creates' : 'replaces the siblings with'} ${sends}. It needs W = ${{ needed }} ${needed === 1 ? 'copy' : 'copies'} before it replies.`;
};

/** Says what became of a replica's own value when it merged another copy, if it had one. */
const describeMerge = (
  { before, server }: Pick<Arrival, 'before' | 'server'>,
  key: string,
): Sentence | '' => {
  const [own, merged] = [before.items.get(key), server.items.get(key) ?? emptyItem];
  if (own === undefined) return '';
  const [old, kept] = [formatItem(key, own), formatItem(key, merged)];
  if (old === kept) return say` The stored value remains ${{ kept }}.`;
  const { parameters, rules } = server.self;
  if (rules['dynamo/replace-only-older'] === false)
    return say` That overwrites ${{ old }}, without comparing versions.`;
  if (merged.versions.length > 1)
    return say` The versions ${{ kept }} are kept as siblings, because none supersedes another.`;
  return say` That replaces ${{ old }}, ${parameters.versions === 'lww' ? 'because the last writer wins' : 'which it supersedes'}.`;
};

/** Returns the value that a replica keeps in place of the one that it has received, or null. */
const keptInstead = ({ data: { item, key }, server }: Arrival): string | null => {
  const own = server.items.get(key);
  return own?.versions.every(({ value }) => item.versions.every((each) => each.value !== value))
    ? formatItem(key, own)
    : null;
};

/** The phases of a request, and the three ways in which replicas catch up. */
export const phases: TypedPhases<Server> = {
  decisions: ['fallback', 'abandon'],
  charts,
  fate,
  condition,
  horizonMicros: storeHorizonMicros,
  commonStops: [],
  play: {
    store: 'brief',
    acknowledge: 'brief',
    hint: 'whole',
    handoff: 'brief',
    'anti-entropy': 'brief',
    'read-repair': 'brief',
  },
  stops: {
    forward: phase(['forward'], {
      maxStops: 1,
      sentence: ({ data: { key, to }, node }) =>
        say`${{ node }} is not among the first nodes on the preference list of ${{ key }}, so it forwards the write to ${{ to }}.`,
    }),
    put: phase(['create-version', 'siblings-settled'], {
      subject: byRequest,
      sentence: describePut,
    }),
    store: phase(['store-copy'], {
      subject: copyOf,
      sentence(step) {
        const [nodes, copy, kept] = [alike(step, keptInstead), copyOf(step), keptInstead(step)];
        return kept === null
          ? say`${withVerb({ nodes }, 'stores', 'store')} ${{ copy }}${step.data.item.versions.length > 1 ? '. They are kept as siblings, because the write’s context did not cover every other version' : ''}. Each ACK counts towards the write quorum.`
          : say`${withVerb({ nodes }, 'keeps', 'keep')} ${{ kept }}, which counts as newer than ${{ copy }}. The ACK still counts towards the write quorum.`;
      },
    }),
    acknowledge: phase(['acknowledge'], {
      subject: byRequest,
      sentence: ({ data: { needed, replied }, node }) =>
        say`${withVerb({ replied: inNodeOrder(replied) }, 'has', 'have')} stored the write, which ${replied.length < needed ? 'counts one server twice to meet' : 'meets'} W = ${{ needed }}, so ${{ node }} acknowledges it without waiting for more.`,
    }),
    get: phase(['await-quorum'], {
      subject: byRequest,
      when: (each) => each.data.isRead && !each.before.requests.has(byRequest(each)),
      sentence(step) {
        const { key, needed } = step.data;
        return say`The coordinator ${{ node: step.node }} sends GET ${{ key }} to ${{ to: targetsOf(step) }}. It needs R = ${{ needed }} ${needed > 1 ? 'copies, because any single copy may be stale' : 'copy, so it trusts the first reply'}.`;
      },
    }),
    return: phase(['return-value', 'siblings-read'], {
      subject: byRequest,
      isResult: true,
      sentence: (step) =>
        say`${{ node: step.node }} merges the versions from ${{ replied: inNodeOrder(step.data.replied) }}, drops superseded versions and returns ${{ copy: copyOf(step) }}.`,
    }),
    fallback: phase(['try-fallbacks'], {
      maxStops: 2,
      subject: ({ data }) => formatFallbacks(data),
      sentence: ({ data, node }) =>
        say`Sloppy quorum: ${{ node }} times out and continues along the ring, trying ${{ fallbacks: formatFallbacks(data) }}. It seeks N nodes, not just a quorum.`,
    }),
    hint: phase(['hint-kept'], {
      subject: copyOf,
      maxStops: 2,
      sentence: (step) =>
        say`${withVerb({ nodes: step.nodes }, 'stores', 'store')} ${{ copy: copyOf(step) }} for the unreachable ${{ homes: distinct(step.notes.flatMap(({ data }) => data.homes)) }}. A hint records which replica the copy belongs to.`,
    }),
    handoff: phase(['hint-delivered'], {
      subject: copyOf,
      sentence(step) {
        const {
          data: { key },
          nodes,
          notes,
        } = step;
        const isUniform = alike(step, (each) => describeMerge(each, key)).length === nodes.length;
        return say`Hinted handoff: ${withVerb({ nodes }, 'receives', 'receive')} ${{ copy: copyOf(step) }} from ${{ from: distinct(notes.map(({ data }) => data.from)) }}, so the hint is no longer needed.${isUniform ? describeMerge(step, key) : ''}`;
      },
    }),
    'read-repair': phase(['read-repaired', 'repair-first'], {
      sentence: ({ data: { key, servers: stale }, node }) =>
        say`Read repair: ${{ node }} saw a stale copy of ${{ key }} at ${{ stale }}, and updates it with the merged result.`,
    }),
    'anti-entropy': phase(['synchronise'], {
      subject: ({ node }) => node,
      sentence(step) {
        const {
          data: { copies, from },
          node,
        } = step;
        const [only] = copies.length === 1 ? copies : [];
        const values = formatTruncatedList(
          copies.map(({ item, key }) => formatItem(key, item)),
          2,
        );
        return say`Anti-entropy: the Merkle trees of ${{ node }} and ${{ from }} differ, so ${{ node }} merges their copies and now has ${{ values }}.${only ? describeMerge(step, only.key) : ''}`;
      },
    }),
    abandon: phase(['abandon'], {
      subject: byRequest,
      maxStops: 1,
      sentence: ({ data, node }) =>
        say`${{ node }} gives up with ${{ count: data.replied.length }} of the ${{ needed: data.needed }} replies that it needs. ${data.isRead ? 'The read fails.' : 'Copies that are already stored are not rolled back.'}`,
    }),
  },
};
