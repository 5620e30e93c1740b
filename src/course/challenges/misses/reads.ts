import { formatDuration, formatTime, resultText } from '../../../kit/presentation/words.ts';
import { keyOf, type OperationRecord } from '../../../sim/clients/operation.ts';
import type { Criterion } from '../../../sim/protocol/criteria.ts';
import type { Run } from '../../../sim/run/run.ts';

const MAX_READS = 3;

/** Why a criterion other than linearizability lets a read miss an acknowledged write. */
const LENIENCIES: Readonly<Partial<Record<Criterion, string>>> = {
  sequential: 'Sequential consistency allows that, because it ignores real time between clients.',
  'read-your-writes': 'Read your writes covers only a client’s own writes.',
  'monotonic-reads':
    'Monotonic reads only forbids an older value than the same client has already read.',
  'monotonic-writes': 'Monotonic writes only requires one client’s writes to take effect in order.',
  'writes-follow-reads':
    'Writes follow reads only orders a write after those that its client has read.',
};
const CAUSAL_LENIENCY =
  'Causal consistency allows that, because the read did not causally depend on that write.';

const endOf = ({ completedAtMicros, outcome }: OperationRecord): number =>
  outcome === 'ok' && completedAtMicros !== null ? completedAtMicros : Number.POSITIVE_INFINITY;

const precedes = (one: OperationRecord, other: OperationRecord): boolean =>
  one.client === other.client
    ? endOf(one) <= other.invokedAtMicros
    : endOf(one) < other.invokedAtMicros;

const hasReturned = ({ result }: OperationRecord, { operation }: OperationRecord): boolean =>
  result?.kind === 'value' &&
  (operation.kind === 'put'
    ? (result.elements ?? [result.value]).includes(operation.value)
    : result.value === null);

const nameOf = ({ client, operation }: OperationRecord): string =>
  `${client}’s ${operation.kind === 'put' ? `write ${operation.key}=${operation.value}` : 'delete'}`;

const formatLead = (read: OperationRecord, other: OperationRecord): string =>
  endOf(other) === read.invokedAtMicros
    ? 'at the very moment when'
    : `${formatDuration(endOf(other) - read.invokedAtMicros)} before`;

/** Explains why a read may miss a write that had not completed when it began. */
const explainOverlap = (
  read: OperationRecord,
  write: OperationRecord,
  reads: readonly OperationRecord[],
): string => {
  const rival = reads.find(
    (other) => hasReturned(other, write) && !precedes(read, other) && !precedes(other, read),
  );
  const concurrent = rival
    ? ` It also began ${formatLead(read, rival)} ${rival.client}’s read returned the new value, so it does not count as a later read.`
    : '';
  return write.outcome === 'ok'
    ? `It began ${formatLead(read, write)} ${nameOf(write)} was acknowledged, so it was allowed to miss that write.${concurrent}`
    : `${nameOf(write)} was never acknowledged, so the read was allowed to miss it.${concurrent}`;
};

/** Explains a read that began after every write that it might have missed was acknowledged, or before it was sent. */
const explainSettled = (
  read: OperationRecord,
  writes: readonly OperationRecord[],
  criterion: Criterion,
): string => {
  const earlier = writes.filter((write) => precedes(write, read));
  const source = writes.findLast((write) => write.outcome !== 'fail' && hasReturned(read, write));
  const missed = earlier.findLast((write) => write !== source && !hasReturned(read, write));
  if (missed && (source === undefined || precedes(source, missed)))
    return `It missed ${nameOf(missed)}, which had been acknowledged. ${LENIENCIES[criterion] ?? CAUSAL_LENIENCY}`;
  if (source && !precedes(source, read))
    return `That is the newest value, from ${nameOf(source)}, which was still in progress.`;
  if (source && missed && !precedes(missed, source))
    return `${nameOf(source)} overlapped ${nameOf(missed)}, so either may count as the later one.`;
  const next = writes.find((write) => precedes(read, write));
  const failed = writes.find(({ outcome }) => outcome === 'fail');
  const remark = next
    ? ` ${nameOf(next)} began only ${formatDuration(next.invokedAtMicros - endOf(read))} after the read had finished.`
    : failed && ` ${nameOf(failed)} failed, so no read has to see it.`;
  return `${source ? 'That was the latest acknowledged write' : 'No write had been acknowledged'}.${remark ?? ''}`;
};

/** Says why a criterion allowed each of the latest reads. It leaves out keys that have more than puts, deletes and gets. */
export const explainReads = ({ operations }: Run, criterion: Criterion): readonly string[] => {
  const reads = operations.filter(
    ({ operation, outcome }) => operation.kind === 'get' && outcome === 'ok',
  );
  return reads.slice(-MAX_READS).flatMap((read) => {
    const { answeredBy, client, invokedAtMicros, operation, result } = read;
    const own = operations.filter((each) => keyOf(each.operation) === keyOf(operation));
    const writes = own.filter((each) => each.operation.kind !== 'get');
    if (result === null || writes.some((each) => !['put', 'delete'].includes(each.operation.kind)))
      return [];
    const source = writes.findLast((write) => hasReturned(read, write));
    const overlapping = writes.findLast(
      (write) =>
        write.outcome !== 'fail' &&
        !precedes(write, read) &&
        !precedes(read, write) &&
        !hasReturned(read, write) &&
        !(source && precedes(write, source)),
    );
    const rivals = reads.filter((each) => own.includes(each));
    return [
      `${client}’s read at ${formatTime(invokedAtMicros)} returned ${resultText(result)}${answeredBy ? ` from ${answeredBy}` : ''}.`,
      overlapping
        ? explainOverlap(read, overlapping, rivals)
        : explainSettled(read, writes, criterion),
    ];
  });
};
