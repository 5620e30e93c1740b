import { isRead } from '../../sim/clients/operation.ts';
import { operationIdOf } from '../../sim/data/identifiers.ts';
import type { ReplicaEntry, ReplicaLog } from '../../sim/protocol/replica-data.ts';
import {
  groupBy,
  type Held,
  idsOf,
  type ReplicaDifference,
  type ReplicaDifferencePosition,
} from './difference.ts';

/** Two logs are compared in this many of the last positions that both have. */
export const COMPARED_ENTRIES = 1_000;

/** Describes the entry at an index, if the log has one. */
export const describeEntryAt = (log: ReplicaLog, index: number): ReplicaEntry | undefined => {
  const entry = index > log.length ? undefined : log.entryAt(index);
  return entry === undefined ? undefined : log.describe(entry);
};

/** Returns the position of an index in a log. */
export const positionIn = (
  { axis, kind, name = '' }: ReplicaLog,
  index: number,
): ReplicaDifferencePosition => ({
  kind,
  name,
  axis: axis ?? (kind === 'chain' ? 'height' : 'index'),
  index,
});

const firstConflict = (one: ReplicaLog, other: ReplicaLog): number => {
  const last = Math.min(one.length, other.length);
  for (let index = Math.max(1, last - COMPARED_ENTRIES + 1); index <= last; index++) {
    const [a, b] = [one.entryAt(index), other.entryAt(index)];
    if (a === b || a === undefined || b === undefined) continue;
    if (one.describe(a).id !== other.describe(b).id) return index;
  }
  return Number.POSITIVE_INFINITY;
};

const lacks = (log: ReplicaLog, index: number): boolean =>
  index > log.length || (index > (log.compactedLength ?? 0) && log.entryAt(index) === undefined);

/** Returns the last index that `log` has and `other` lacks, preferring one with a write; or 0. */
const missingIndex = (log: ReplicaLog, other: ReplicaLog): number => {
  const first = Math.max(
    Math.min(other.committedLength, other.length),
    log.length - COMPARED_ENTRIES,
  );
  let missing = 0;
  for (let index = log.length; index > first; index--) {
    if (!lacks(other, index) || lacks(log, index)) continue;
    if (describeEntryAt(log, index)?.commands?.some(({ operation }) => !isRead(operation.kind)))
      return index;
    missing ||= index;
  }
  return missing;
};

/** Compares the copies of one log or chain. */
export const compareLogs = (logs: readonly Held<ReplicaLog>[]): ReplicaDifference => {
  const pairs = logs.flatMap((one, first) =>
    logs.slice(first + 1).flatMap((other) => {
      const index = firstConflict(one.data, other.data);
      return [
        { one, other, index },
        { one: other, other: one, index },
      ];
    }),
  );
  const forks = pairs.filter(({ index }) => Number.isFinite(index));
  const isCommitted = ({ data }: Held<ReplicaLog>, index: number): boolean =>
    logs.some(
      (each) =>
        each.data.committedLength >= index &&
        describeEntryAt(each.data, index)?.id === describeEntryAt(data, index)?.id,
    );
  // A committed entry is not in doubt, unless its rival is committed too.
  const conflicting = logs.filter((log) =>
    forks.some(
      ({ one, other, index }) =>
        one === log && (!isCommitted(one, index) || isCommitted(other, index)),
    ),
  );
  const lags = pairs.flatMap(({ one, other, index }) => {
    if (Number.isFinite(index) || conflicting.includes(one)) return [];
    const missing = missingIndex(other.data, one.data);
    const { committedLength } = other.data;
    return missing > 0 || committedLength > one.data.committedLength
      ? [{ one, ahead: other.data, missing, index: missing || committedLength }]
      : [];
  });
  const index = Math.min(...forks.map((fork) => fork.index));
  const holders = forks.length === 0 ? [] : logs.filter(({ data }) => describeEntryAt(data, index));
  const [worst] = lags.toSorted((a, b) => b.missing - a.missing || b.index - a.index);
  const isUncommitted = logs.every(({ data }) => data.committedLength < (worst?.index ?? 0));
  const behind = logs.filter((log) => lags.some(({ one }) => one === log));
  return {
    conflicting: idsOf(conflicting),
    behind: idsOf(behind),
    uninformed: idsOf(
      behind.filter((log) => !lags.some(({ one, missing }) => one === log && missing > 0)),
    ),
    conflict:
      holders[0] === undefined
        ? null
        : {
            kind: 'conflict',
            position: positionIn(holders[0].data, index),
            sides: groupBy(holders, ({ data }) => describeEntryAt(data, index)?.id ?? '').map(
              (side) => {
                const entry = side[0] && describeEntryAt(side[0].data, index);
                const request = entry?.commands?.[0]?.request;
                return {
                  nodes: idsOf(side),
                  labels: [entry?.label ?? ''],
                  id: entry?.id,
                  // Two clients can send the same command.
                  detail: entry?.detail ?? (request && `request ${operationIdOf(request)}`),
                };
              },
            ),
          },
    lag:
      worst === undefined
        ? null
        : {
            kind: 'behind',
            position: positionIn(worst.ahead, worst.index),
            nodes: idsOf(
              logs.filter(
                (log) =>
                  lags.some(({ one, ahead }) => one === log && ahead === worst.ahead) &&
                  (worst.missing > 0
                    ? lacks(log.data, worst.index)
                    : log.data.committedLength < worst.index),
              ),
            ),
            lacks: worst.missing === 0 ? 'commit' : isUncommitted ? 'uncommitted item' : 'item',
            labels: [describeEntryAt(worst.ahead, worst.index)?.label ?? []].flat(),
          },
  };
};
