/**
 * Builds runs that show a guarantee being kept. They only illustrate a requirement that is ticked as met, and do not
 * affect any verdict.
 */

import { formatList, resultText } from '../../kit/presentation/words.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { copiesWrittenByRequest, isCopyFromRequest, storedCopiesOf } from '../cluster/copies.ts';
import { formatDuringFailure, formatNodeWithRegion, writtenValueOf } from './describe-harm.ts';
import type { FailureTableRow, WitnessRun } from './failure.ts';
import { witnessRunOf } from './findings.ts';
import { awaitTakeover, healAndAwaitConvergence } from './races.ts';
import {
  advanceRunBy,
  type FailureTrialSetup,
  injectFailure,
  nextUniqueWrite,
  retryUntilSuccess,
  sendAndAwaitSuccess,
  startTrialRun,
} from './trial-setup.ts';

const hasReturned = (read: OperationRecord | undefined, write: OperationRecord): boolean =>
  read?.outcome === 'ok' &&
  read.result !== null &&
  resultText(read.result) === writtenValueOf(write);

const listHolders = (
  { protocol, servers }: FailureTrialSetup,
  run: Run,
  request: OperationRecord,
): NodeId[] => {
  const write = { request, copies: copiesWrittenByRequest(protocol, request.operation) };
  return servers.filter((id) => {
    const { state, status } = run.world.node(id);
    return (
      status === 'up' &&
      storedCopiesOf(protocol, state).copies.some((it) => isCopyFromRequest(write, it))
    );
  });
};

/**
 * Returns a run in which the failure comes straight after an acknowledged write, and the write survives. Returns null
 * if it does not survive.
 */
export const witnessOfSurvivingWrite = (
  trialSetup: FailureTrialSetup,
  { cells, failure }: FailureTableRow,
): WitnessRun | null => {
  const [key = 'x'] = trialSetup.keys;
  const writer = failure.clients[0] ?? trialSetup.clients[0] ?? '';
  const run = startTrialRun(trialSetup);
  const write = sendAndAwaitSuccess(
    run,
    writer,
    nextUniqueWrite(run, key),
    trialSetup.patienceMicros,
  );
  if (!write) return null;
  const failedAtMicros = run.nowMicros;
  injectFailure(trialSetup, run, failure);
  if (failure.kind === 'cut-off') {
    awaitTakeover(trialSetup, run, failure, failedAtMicros);
    healAndAwaitConvergence(trialSetup, run);
  } else advanceRunBy(run, trialSetup.stepMicros);
  const reader = cells.findLast(({ service }) => service.readMicros !== null)?.client;
  const read = reader
    ? retryUntilSuccess(trialSetup, run, reader, () => ({ kind: 'get', key }))
    : undefined;
  const holders = listHolders(trialSetup, run, write);
  if (holders.length === 0) return null;
  const when =
    failure.kind === 'cut-off'
      ? ` after ${failure.name} is cut off and reconnected`
      : formatDuringFailure(failure);
  const reads =
    read && hasReturned(read, write)
      ? `, and ${formatNodeWithRegion(trialSetup, read.client)} reads it`
      : '';
  const claim = `The write of ${writtenValueOf(write)} is saved, and it is not lost${when}. It is stored at ${formatList(holders)}${reads}.`;
  return witnessRunOf(run, [write], claim);
};

/**
 * Returns a run in which one client replaces a value during the failure, and another client then does not read the old
 * value. Returns null if the run does not go that way.
 */
export const witnessOfFreshRead = (
  trialSetup: FailureTrialSetup,
  { cells, failure }: FailureTableRow,
): WitnessRun | null => {
  const { clients, patienceMicros, stepMicros } = trialSetup;
  const [key = 'x'] = trialSetup.keys;
  const run = startTrialRun(trialSetup);
  const writers = cells.flatMap(({ client, service }) => (service.writeMicros ? client : []));
  const writer = writers.find((id) => !failure.clients.includes(id)) ?? writers[0] ?? clients[0];
  const reader = [...failure.clients, ...clients].find((id) => id !== writer) ?? writer;
  if (!writer || !reader) return null;
  const old = sendAndAwaitSuccess(run, writer, nextUniqueWrite(run, key), patienceMicros);
  advanceRunBy(run, stepMicros);
  if (writers.length > 0) injectFailure(trialSetup, run, failure);
  const write = retryUntilSuccess(trialSetup, run, writer, () => nextUniqueWrite(run, key));
  if (!old || !write) return null;
  // If no client can write during the failure, apply the failure between the write and the read instead.
  if (writers.length === 0) injectFailure(trialSetup, run, failure);
  sendAndAwaitSuccess(run, reader, { kind: 'get', key }, patienceMicros);
  const read = run.operations.at(-1);
  if (read?.outcome === 'ok' && !hasReturned(read, write)) return null;
  const result =
    read?.outcome === 'ok'
      ? `gets ${writtenValueOf(write)}`
      : `gets no result rather than the outdated ${writtenValueOf(old)}`;
  const claim = `${formatNodeWithRegion(trialSetup, writer)} replaces ${writtenValueOf(old)} with ${writtenValueOf(write)}. ${formatNodeWithRegion(trialSetup, reader)} then reads${formatDuringFailure(failure)}, and ${result}.`;
  return witnessRunOf(run, [write, read], claim);
};
