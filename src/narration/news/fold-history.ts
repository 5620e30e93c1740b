import { uncapitalised } from '../../scenario/wording.ts';
import type { Operation } from '../../sim/clients/operation.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { nodeDescriptionOf, storedValue } from '../cluster/descriptions.ts';
import { hasTakenEffect, isRequestLostOrDiscarded, type ResultTone } from '../model/result.ts';
import type { EventHistoryEntry, HistoryPosition, RequestHistoryEntry } from './history.ts';

/** One row that stands for consecutive requests with the same result. */
export interface FoldedRequestsEntry extends HistoryPosition {
  readonly type: 'fold';
  readonly entries: readonly RequestHistoryEntry[];
  readonly text: string;
  readonly tone: ResultTone;
}

/** One row of the What happened panel. */
export type WhatHappenedEntry = RequestHistoryEntry | EventHistoryEntry | FoldedRequestsEntry;

const NOUNS: Partial<Record<Operation['kind'], string>> = {
  put: 'writes',
  get: 'reads',
  getAll: 'reads',
  propose: 'proposals',
  transaction: 'transactions',
};

/** Whether a request still awaits its reply, or has a result that may yet change. */
const isUnresolved = (entry: WhatHappenedEntry): boolean => {
  if (entry.type === 'fold') return entry.entries.some(isUnresolved);
  if (entry.type !== 'request') return false;
  const { effect, holders, reply } = entry.row.result;
  // A request that was given up and is stored nowhere can no longer take effect.
  const mayBeStored =
    (holders ? [...holders.running, ...holders.crashed] : entry.row.copies).length > 0;
  return reply === 'open' || (effect === 'pending' && (mayBeStored || reply === 'ok'));
};

const areAlike = (
  { row: one }: RequestHistoryEntry,
  { row: other }: RequestHistoryEntry,
): boolean =>
  one.request.operation.kind === other.request.operation.kind &&
  one.result.reply !== 'open' &&
  one.result.reply === other.result.reply &&
  one.result.value === other.result.value &&
  one.tone === other.tone &&
  one.label === other.label;

/**
 * Returns a suffix such as `; x is now 3`, if these writes all have one key and the running servers agree on its value.
 * Otherwise returns the empty string.
 */
const describeKey = (
  { operations, protocol, world }: Run,
  group: readonly RequestHistoryEntry[],
): string => {
  const [key, ...otherKeys] = new Set(
    group.map(({ row: { request, result } }) =>
      request.operation.kind === 'put' && hasTakenEffect(result) ? request.operation.key : null,
    ),
  );
  if (!key || otherKeys.length > 0) return '';
  const [value, ...others] = new Set(
    world.nodeIds.filter(isServerId).flatMap((id) => {
      const { state, status } = world.node(id);
      return (status === 'up' && storedValue(nodeDescriptionOf(protocol, state), key)) || [];
    }),
  );
  // Quote the value only if some request wrote it, since a server's description may list siblings or shorten the value.
  const isWritten = operations.some(
    ({ operation }) => operation.kind === 'put' && operation.value === value,
  );
  return isWritten && others.length === 0 ? `; ${key} is now ${value}` : '';
};

const toFold = (
  run: Run,
  entries: readonly [RequestHistoryEntry, ...RequestHistoryEntry[]],
  { isLatest, isPartial }: { readonly isLatest: boolean; readonly isPartial: boolean },
): FoldedRequestsEntry => {
  const [{ event, row }] = entries;
  const noun = NOUNS[row.request.operation.kind] ?? 'requests';
  const isHarmed = row.tone === 'caution' || row.tone === 'bad';
  const names = entries.map((each) => each.row.name).join(', ');
  const state = isLatest ? describeKey(run, entries) : '';
  return {
    type: 'fold',
    event,
    beganAtMicros: Math.min(...entries.map(({ beganAtMicros }) => beganAtMicros)),
    entries,
    text: `${entries.length} ${isPartial ? 'earlier ' : ''}${noun} ${uncapitalised(row.label)}${isHarmed ? `: ${names}` : state}`,
    tone: row.tone,
  };
};

/**
 * The shortest series of similar results that is folded. Shorter ones keep their own rows, which show their values and
 * holders.
 */
const MIN_FOLDED = 3;

/**
 * Folds each series of similar results into one row. The very last request keeps its own row, so that the user can
 * watch its write spread.
 */
export const foldSimilarHistoryRows = (
  run: Run,
  history: readonly (RequestHistoryEntry | EventHistoryEntry)[],
): readonly WhatHappenedEntry[] => {
  const groups: (EventHistoryEntry | [RequestHistoryEntry, ...RequestHistoryEntry[]])[] = [];
  for (const entry of history) {
    const last = groups.at(-1);
    if (entry.type !== 'request') groups.push(entry);
    else if (Array.isArray(last) && areAlike(last[0], entry)) last.push(entry);
    else groups.push([entry]);
  }
  const lastWrites = groups.findLast(
    (group) => Array.isArray(group) && group[0].row.request.operation.kind === 'put',
  );
  return groups.flatMap((group): WhatHappenedEntry | readonly WhatHappenedEntry[] => {
    if (!Array.isArray(group) || group.length < MIN_FOLDED) return group;
    const isPartial = group === groups.at(-1);
    const [first, ...others] = group;
    const kept = isPartial ? others.splice(-1) : [];
    return [
      toFold(run, [first, ...others], { isLatest: group === lastWrites, isPartial }),
      ...kept,
    ];
  });
};

/** Whether a request has become lost or discarded since an event. */
const isDroppedSince = (entry: WhatHappenedEntry, event: number): boolean => {
  if (entry.type === 'fold') return entry.entries.some((each) => isDroppedSince(each, event));
  if (entry.type !== 'request') return false;
  const { changes, result } = entry.row;
  return isRequestLostOrDiscarded(result) && (changes?.at(-1)?.event ?? -1) >= event;
};

/**
 * Shortens a history to its latest `count` rows. It always keeps the last row, unresolved requests, and requests that
 * the last action made lost or discarded, even if that exceeds `count`.
 */
export const shortenHistory = (
  history: readonly WhatHappenedEntry[],
  count: number,
): readonly WhatHappenedEntry[] => {
  const actionEvent = history.findLast(({ type }) => !type.endsWith('election'))?.event ?? 0;
  const optional = history
    .slice(0, -1)
    .filter((entry) => !isUnresolved(entry) && !isDroppedSince(entry, actionEvent));
  const dropped = optional.slice(0, Math.max(0, history.length - count));
  return history.filter((entry) => !dropped.includes(entry));
};
