import type { Agreement, ReplicaClaim } from '../../check/replicas/comparison.ts';
import type {
  AgreeingReplicas,
  Lag,
  ReplicaDifferencePosition,
} from '../../check/replicas/difference.ts';
import { formatCount, formatList, formatTruncatedList } from '../../kit/presentation/words.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { ReplicaValueGroups } from '../cluster/replica-difference.ts';
import { withClaim } from '../model/claim.ts';
import type {
  ClaimEvidence,
  ClientWriteStatus,
  DiscardedWritesAtServers,
} from '../model/evidence.ts';
import type { OutcomeContent } from '../model/outcome.ts';

/** A sentence names at most this many nodes. More are counted instead. */
const MOST_NAMES = 4;
const MOST_SIDES = 3;

/** Names a few nodes, or counts many. */
export const formatNodeNamesOrCount = (nodes: readonly NodeId[], noun = 'server'): string =>
  nodes.length > MOST_NAMES ? formatCount(nodes.length, noun) : formatList(nodes);

const withVerb = (nodes: readonly NodeId[], one: string, several: string): string =>
  `${formatNodeNamesOrCount(nodes, 'replica')} ${nodes.length === 1 ? one : several}`;

const allOf = ({ length }: readonly NodeId[]): string => (length === 2 ? 'both' : `all ${length}`);

/** Names a position in a log or chain: `index 3 of G1`. */
export const formatLogPosition = (position: ReplicaDifferencePosition): string =>
  'index' in position
    ? `${position.axis} ${position.index}${position.name && ` of ${position.name}`}`
    : position.name;

const contrast = (sides: readonly AgreeingReplicas[]): string => {
  const isTelling = new Set(sides.map(({ labels }) => labels.join())).size === sides.length;
  const [first, ...others] = sides.slice(0, MOST_SIDES).map(({ detail, labels, nodes }) => {
    const suffix = isTelling || detail === undefined ? '' : ` (${detail})`;
    // A count would be out of date before it is read, because a large side is usually still growing.
    const holders =
      nodes.length > MOST_NAMES ? `${nodes[0]} and others have` : withVerb(nodes, 'has', 'have');
    return `${holders} ${formatList(labels) || 'none'}${suffix}`;
  });
  const more = sides.length > MOST_SIDES ? `, of ${sides.length} variants in all` : '';
  return `${first}, while ${formatList(others)}${more}`;
};

const describeConflict = ({
  behind,
  position,
  sides,
}: ReplicaClaim & { kind: 'conflict' }): OutcomeContent => {
  const place = formatLogPosition(position);
  const opening = {
    log: `The logs have diverged and conflict at ${place}`,
    chain: `The chains have diverged and conflict at ${place}`,
    versions: `The replicas have diverged, with concurrent versions of ${place}`,
    decisions: `The servers have diverged and conflict on ${place}`,
  }[position.kind];
  const unnamed = behind.filter((id) => sides.every(({ nodes }) => !nodes.includes(id)));
  const lag = unnamed.length > 0 ? ` ${withVerb(unnamed, 'is', 'are')} only behind.` : '';
  return { kind: 'diverged', label: 'conflict', text: `${opening}: ${contrast(sides)}.${lag}` };
};

const lackOf = ({ labels, lacks, position }: Lag): string => {
  const [place, items] = [formatLogPosition(position), formatList(labels)];
  if (position.kind === 'decisions') return `${position.verb} ${place}${items && ` (${items})`}`;
  if (position.kind === 'versions') return `receive ${items || `the latest version of ${place}`}`;
  return lacks === 'commit'
    ? `learn that ${place} is ${position.kind === 'chain' ? 'final' : 'committed'}`
    : `receive ${items || 'the entry'} at ${place}`;
};

const describeLag = (lag: Lag): OutcomeContent => {
  const { labels, lacks, nodes, position } = lag;
  const isOne = nodes.length === 1;
  // Do not say “has yet to receive” of an uncommitted entry, which may never reach these replicas.
  const reason =
    lacks === 'uncommitted item'
      ? `${isOne ? 'it lacks' : 'they lack'} ${labels[0]} at ${formatLogPosition(position)}, which is not ${position.kind === 'chain' ? 'final' : 'committed'}`
      : `${isOne ? 'it has' : 'they have'} yet to ${lackOf(lag)}`;
  return {
    kind: 'behind',
    label: `${isOne ? nodes[0] : nodes.length} behind`,
    text: `${withVerb(nodes, 'is', 'are')} behind, but not in conflict: ${reason}.`,
  };
};

const describeAgreement = ({ data, labels, nodes, subject }: Agreement, value: string | null) => {
  const items = formatList(labels);
  if (data === 'decisions')
    return {
      kind: 'converged',
      label: 'all agree',
      text: `The ${nodes.length} running replicas agree on ${subject}${items && `: ${items}`}.`,
    } as const;
  const held =
    data === 'versions'
      ? `${labels.length > 1 ? 'the versions ' : ''}${items || 'the same versions'}`
      : `${value === null ? '' : `${value} and `}the same ${data}${subject && ` for ${subject}`}`;
  return {
    kind: 'converged',
    label: 'converged',
    text: `The running replicas have converged: ${allOf(nodes)} have ${held}.`,
  } as const;
};

/**
 * Describes a comparison of stored values. Values alone cannot distinguish lag from conflict, so these sentences claim
 * neither.
 */
const describeValues = ({ groups }: ReplicaValueGroups): OutcomeContent => {
  const [all] = groups;
  if (groups.length < 2) {
    const detail =
      all?.holds && all.nodes.length > 1 ? `: ${allOf(all.nodes)} have ${all.holds}` : '';
    const text = `The running replicas show the same values${detail}.`;
    return { kind: 'agree', label: 'same values', text };
  }
  const isShown = groups.every(({ holds }) => holds !== null);
  const sides = groups.map(({ holds, nodes }, index) => ({
    nodes,
    labels: [isShown ? `${holds}` : index === 0 ? 'one state' : 'another'],
  }));
  const text = `The replicas show different values: ${contrast(sides)}.`;
  return { kind: 'differ', label: 'values differ', text };
};

const STATUS_CLAUSES: Readonly<Record<ClientWriteStatus, string>> = {
  acknowledged: 'had already been acknowledged',
  waiting: 'had not been acknowledged, so a retry may still succeed',
  unacknowledged: 'had never been acknowledged',
  unknown: '',
};

const describeDiscard = ({
  holders,
  nodes,
  winner,
  writes,
}: DiscardedWritesAtServers): OutcomeContent => {
  const [first] = writes;
  const labels = writes.map(({ label }) => label);
  const isOne = writes.length === 1;
  const from = isOne && first ? ` from ${formatLogPosition(first.position)}` : '';
  const cause = winner === null ? from : ` in favour of the concurrent ${winner}`;
  const acknowledged = writes.filter(({ status }) => status === 'acknowledged');
  const isAlike = writes.every(({ status }) => status === first?.status);
  const clause =
    STATUS_CLAUSES[
      isAlike && first ? first.status : acknowledged.length > 0 ? 'acknowledged' : 'unknown'
    ];
  const subject = isAlike
    ? isOne
      ? 'The write'
      : 'The writes'
    : formatTruncatedList(
        acknowledged.map(({ label }) => label),
        MOST_NAMES,
      );
  // A server that discards an entry can still have the same write, from the client's retry.
  const where = holders.some((id) => nodes.includes(id))
    ? ' elsewhere in the log, from another attempt at the same request'
    : '';
  const copies =
    holders.length > 0
      ? ` ${formatNodeNamesOrCount(holders)} still held ${isOne ? 'a copy' : 'copies'}${where}.`
      : '';
  // If the client is still waiting, it will retry, so say that only a copy of its write is gone.
  const prefix = writes.some(({ status }) => status === 'waiting')
    ? `${isOne ? 'copy' : 'copies'} of `
    : '';
  return {
    kind: 'discarded',
    label: `${prefix}${isOne ? labels[0] : formatCount(labels.length, 'write')} discarded`,
    text: `${withVerb(nodes, 'discards', 'discard')} ${formatTruncatedList(labels, MOST_NAMES)}${cause}.${clause && ` ${subject} ${clause}.`}${copies}`,
  };
};

type AboutReplicas = ClaimEvidence & { readonly kind: 'replicas' | 'values' | 'discarded' };

const wordsOf = (evidence: AboutReplicas): OutcomeContent => {
  if (evidence.kind === 'discarded') return describeDiscard(evidence);
  if (evidence.kind === 'values') return describeValues(evidence.values);
  const { replicas, value } = evidence;
  if (replicas.kind === 'equal') return describeAgreement(replicas, value);
  return replicas.kind === 'behind' ? describeLag(replicas) : describeConflict(replicas);
};

/**
 * Returns the caption and label that describe evidence about the replicas: that they agree, lag, conflict or have
 * discarded writes.
 */
export const describeReplicas = (evidence: AboutReplicas): OutcomeContent => {
  const words = wordsOf(evidence);
  return { ...words, ...withClaim(words.text, evidence) };
};
