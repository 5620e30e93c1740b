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
import type { FailureRow, Witness } from './failure.ts';
import { witnessOf } from './findings.ts';
import { awaitTakeover, heal } from './races.ts';
import {
  ask,
  type FailureTrialSetup,
  fail,
  insist,
  nextWrite,
  openRun,
  wait,
} from './trial-setup.ts';

const hasReturned = (read: OperationRecord | undefined, write: OperationRecord): boolean =>
  read?.outcome === 'ok' && read.result !== null && resultText(read.result) === wordOf(write);

const listHolders = (
  { protocol, servers }: FailureTrialSetup,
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
export const showKeptWrite = (
  trialSetup: FailureTrialSetup,
  { cells, failure }: FailureRow,
): Witness | null => {
  const [key = 'x'] = trialSetup.keys;
  const writer = failure.clients[0] ?? trialSetup.clients[0] ?? '';
  const run = openRun(trialSetup);
  const write = ask(run, writer, nextWrite(run, key), trialSetup.patienceMicros);
  if (!write) return null;
  const failedAtMicros = run.nowMicros;
  fail(trialSetup, run, failure);
  if (failure.kind === 'cut-off') {
    awaitTakeover(trialSetup, run, failure, failedAtMicros);
    heal(trialSetup, run);
  } else wait(run, trialSetup.stepMicros);
  const reader = cells.findLast(({ service }) => service.readMicros !== null)?.client;
  const read = reader ? insist(trialSetup, run, reader, () => ({ kind: 'get', key })) : undefined;
  const holders = listHolders(trialSetup, run, write);
  if (holders.length === 0) return null;
  const when =
    failure.kind === 'cut-off'
      ? ` after ${failure.name} is cut off and reconnected`
      : formatDuring(failure);
  const reads =
    read && hasReturned(read, write)
      ? `, and ${formatPlaced(trialSetup, read.client)} reads it`
      : '';
  const claim = `The write of ${wordOf(write)} is saved, and it is not lost${when}. It is stored at ${formatList(holders)}${reads}.`;
  return witnessOf(run, [write], claim);
};

/**
 * Returns a run in which one client replaces a value during the failure, and another client then does not read the old
 * value. Returns null if the run does not go that way.
 */
export const showFreshRead = (
  trialSetup: FailureTrialSetup,
  { cells, failure }: FailureRow,
): Witness | null => {
  const { clients, patienceMicros, stepMicros } = trialSetup;
  const [key = 'x'] = trialSetup.keys;
  const run = openRun(trialSetup);
  const writers = cells.flatMap(({ client, service }) => (service.writeMicros ? client : []));
  const writer = writers.find((id) => !failure.clients.includes(id)) ?? writers[0] ?? clients[0];
  const reader = [...failure.clients, ...clients].find((id) => id !== writer) ?? writer;
  if (!writer || !reader) return null;
  const old = ask(run, writer, nextWrite(run, key), patienceMicros);
  wait(run, stepMicros);
  if (writers.length > 0) fail(trialSetup, run, failure);
  const write = insist(trialSetup, run, writer, () => nextWrite(run, key));
  if (!old || !write) return null;
  // If no client can write during the failure, apply the failure between the write and the read instead.
  if (writers.length === 0) fail(trialSetup, run, failure);
  ask(run, reader, { kind: 'get', key }, patienceMicros);
  const read = run.operations.at(-1);
  if (read?.outcome === 'ok' && !hasReturned(read, write)) return null;
  const result =
    read?.outcome === 'ok'
      ? `gets ${wordOf(write)}`
      : `gets no result rather than the outdated ${wordOf(old)}`;
  const claim = `${formatPlaced(trialSetup, writer)} replaces ${wordOf(old)} with ${wordOf(write)}. ${formatPlaced(trialSetup, reader)} then reads${formatDuring(failure)}, and ${result}.`;
  return witnessOf(run, [write, read], claim);
};
