import type { Criterion } from '../../check/judge.ts';
import type { PropertyVerdict } from '../../check/run/property-verdict.ts';
import { isCriterion } from '../../sim/protocol/criteria.ts';

/** A criterion's title, definition and source. */
export interface CriterionLabel {
  readonly title: string;
  readonly claim: string;
  /** The source of the definition. */
  readonly source: string;
}

const terry = 'Terry et al., 1994';
const bouajjani = 'Bouajjani et al., 2017';

/** The labels of the history criteria. */
export const criterionLabels: Readonly<Record<Criterion, CriterionLabel>> = {
  linearizable: {
    title: 'Linearizability',
    claim:
      'Every operation appears to take effect atomically between its invocation and its response.',
    source: 'Herlihy and Wing, 1990',
  },
  sequential: {
    title: 'Sequential',
    claim:
      'A single total order of operations explains every response and respects each client’s program order.',
    source: 'Lamport, 1979',
  },
  'causal-convergence': {
    title: 'Causal convergence',
    claim:
      'The history is causally consistent, and all clients resolve conflicting writes in the same order.',
    source: bouajjani,
  },
  'causal-memory': {
    title: 'Causal memory',
    claim:
      'The history is causally consistent, and each client’s reads fit a single order of writes.',
    source: bouajjani,
  },
  causal: {
    title: 'Causal',
    claim:
      'No read misses a write that happened before it: it returns that write’s value, or that of a later or concurrent write.',
    source: bouajjani,
  },
  'read-your-writes': {
    title: 'Read your writes',
    claim: 'A client’s reads reflect its own earlier writes.',
    source: terry,
  },
  'monotonic-reads': {
    title: 'Monotonic reads',
    claim: 'A client never reads an older state than one it has already read.',
    source: terry,
  },
  'monotonic-writes': {
    title: 'Monotonic writes',
    claim: 'A client’s writes become visible in the order in which it issued them.',
    source: terry,
  },
  'writes-follow-reads': {
    title: 'Writes follow reads',
    claim: 'A write becomes visible only after the writes that its client had read.',
    source: terry,
  },
  'no-lost-writes': {
    title: 'Durability',
    claim: 'No acknowledged write is lost.',
    source: 'checked against reads, replicas and disks',
  },
};

/** The label of the convergence check. */
export const convergenceLabel: CriterionLabel = {
  title: 'Convergence',
  claim: 'Once faults and writes stop, all replicas reach the same state within a deadline.',
  source: 'Vogels, 2009',
};

/** Returns a property's name for a sentence. */
export const propertyNameOf = ({ id, title }: Pick<PropertyVerdict, 'id' | 'title'>): string => {
  if (id === 'convergence') return convergenceLabel.title;
  if (!isCriterion(id)) return title;
  return `${criterionLabels[id].title}${id === 'sequential' || id === 'causal' ? ' consistency' : ''}`;
};
