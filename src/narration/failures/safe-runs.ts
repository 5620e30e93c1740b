/**
 * Builds runs that show a guarantee being kept. They only illustrate a requirement that is ticked as met, and do not
 * affect any verdict.
 */

import { formatList, resultText } from '../../kit/presentation/words.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { holdingsOf, isCopyOf, requestCopies } from '../cluster/copies.ts';
import { formatDuring, formatPlaced, wordOf } from './describe-harm.ts';
import { ask, type Drill, fail, insist, nextWrite, openRun, wait } from './drill.ts';
import type { FailureRow, Witness } from './failure.ts';
import { witnessOf } from './findings.ts';
import { awaitTakeover, heal } from './races.ts';

const hasReturned = (read: OperationRecord | undefined, write: OperationRecord): boolean =>
  read?.outcome === 'ok' && read.result !== null && resultText(read.result) === wordOf(write);

const listHolders = (
  { protocol, servers }: Drill,
  run: Run,
  request: OperationRecord,
): NodeId[] => {
  const write = { request, copies: requestCopies(protocol, request.operation) };
  return servers.filter((id) => {
    const { state, status } = run.world.node(id);
    return status === 'up' && holdingsOf(protocol, state).copies.some((it) => isCopyOf(write, it));
  });
};

/**
 * Returns a run in which the failure comes straight after an acknowledged write, and the write survives. Returns null
 * if it does not survive.
 */
export const showKeptWrite = (drill: Drill, { cells, failure }: FailureRow): Witness | null => {
  const [key = 'x'] = drill.keys;
  const writer = failure.clients[0] ?? drill.clients[0] ?? '';
  const run = openRun(drill);
  const write = ask(run, writer, nextWrite(run, key), drill.patienceMicros);
  if (!write) return null;
  const failedAtMicros = run.nowMicros;
  fail(drill, run, failure);
  if (failure.kind === 'cut-off') {
    awaitTakeover(drill, run, failure, failedAtMicros);
    heal(drill, run);
  } else wait(run, drill.stepMicros);
  const reader = cells.findLast(({ service }) => service.readMicros !== null)?.client;
  const read = reader ? insist(drill, run, reader, () => ({ kind: 'get', key })) : undefined;
  const holders = listHolders(drill, run, write);
  if (holders.length === 0) return null;
  const when =
    failure.kind === 'cut-off'
      ? ` after ${failure.name} is cut off and reconnected`
      : formatDuring(failure);
  const reads =
    read && hasReturned(read, write) ? `, and ${formatPlaced(drill, read.client)} reads it` : '';
  const claim = `The write of ${wordOf(write)} is saved, and it is not lost${when}. It is stored at ${formatList(holders)}${reads}.`;
  return witnessOf(run, [write], claim);
};

/**
 * Returns a run in which one client replaces a value during the failure, and another client then does not read the old
 * value. Returns null if the run does not go that way.
 */
export const showFreshRead = (drill: Drill, { cells, failure }: FailureRow): Witness | null => {
  const { clients, patienceMicros, stepMicros } = drill;
  const [key = 'x'] = drill.keys;
  const run = openRun(drill);
  const writers = cells.flatMap(({ client, service }) => (service.writeMicros ? client : []));
  const writer = writers.find((id) => !failure.clients.includes(id)) ?? writers[0] ?? clients[0];
  const reader = [...failure.clients, ...clients].find((id) => id !== writer) ?? writer;
  if (!writer || !reader) return null;
  const old = ask(run, writer, nextWrite(run, key), patienceMicros);
  wait(run, stepMicros);
  if (writers.length > 0) fail(drill, run, failure);
  const write = insist(drill, run, writer, () => nextWrite(run, key));
  if (!old || !write) return null;
  // If no client can write during the failure, apply the failure between the write and the read instead.
  if (writers.length === 0) fail(drill, run, failure);
  ask(run, reader, { kind: 'get', key }, patienceMicros);
  const read = run.operations.at(-1);
  if (read?.outcome === 'ok' && !hasReturned(read, write)) return null;
  const result =
    read?.outcome === 'ok'
      ? `gets ${wordOf(write)}`
      : `gets no result rather than the outdated ${wordOf(old)}`;
  const claim = `${formatPlaced(drill, writer)} replaces ${wordOf(old)} with ${wordOf(write)}. ${formatPlaced(drill, reader)} then reads${formatDuring(failure)}, and ${result}.`;
  return witnessOf(run, [write, read], claim);
};
