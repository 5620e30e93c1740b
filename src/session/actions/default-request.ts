import {
  nextDefaultOperation,
  nextDefaultWrite,
  operationForButton,
  scriptedOperationsSoFar,
} from '../../narration/cluster.ts';
import { isFreePlay, isPrepared } from '../../protocols/free-play.ts';
import type { NamedOperation, Operation } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Returns the letters at an index of the sequence A to Z, AA, AB and so on. */
const lettersAt = (index: number): string =>
  index < 0
    ? ''
    : lettersAt(Math.floor(index / LETTERS.length) - 1) + LETTERS[index % LETTERS.length];

/**
 * Sets a request's value to the first unused letter, if its protocol uses letters as values. If the previous value was
 * a number, the request is unchanged, so that the numbering continues.
 */
export const withUnusedLetterValue = (
  run: Parameters<typeof scriptedOperationsSoFar>[0],
  operation: Operation,
): Operation => {
  const { kind } = operation;
  if (!isFreePlay(run.scenario) || kind !== run.protocol.freePlay?.lettered) return operation;
  const used = scriptedOperationsSoFar(run).flatMap((each) =>
    each.kind === kind && 'value' in each ? each.value : [],
  );
  if (!('value' in operation) || /^\d+$/.test(used.at(-1) ?? '')) return operation;
  let index = 0;
  while (used.includes(lettersAt(index))) index++;
  return { ...operation, value: lettersAt(index) };
};

/**
 * Moves a write to the next of the protocol's keys. The key is kept if the user chose it, and during a partition, where
 * writes should conflict.
 */
const withNextKey = (run: Run, operation: Operation): Operation => {
  const { protocol, scenario, world } = run;
  const keys = protocol.freePlay?.keys;
  if (!keys || operation.kind !== 'put' || !isFreePlay(scenario) || isPrepared(scenario))
    return operation;
  const index = keys.indexOf(operation.key);
  const hasWritten = scriptedOperationsSoFar(run).some(({ kind }) => kind === 'put');
  return index < 0 || !hasWritten || world.cutLinks().length > 0
    ? operation
    : nextDefaultOperation(run, 'put', keys[(index + 1) % keys.length]);
};

const withFirstKey = (run: Run, named: NamedOperation): NamedOperation => {
  const key = named.key && isFreePlay(run.scenario) && run.protocol.freePlay?.firstKey?.(run.world);
  return key ? { ...named, key } : named;
};

/**
 * Returns the default request of a toolbar button. What if and the command line use `operationForButton` instead, because
 * existing links and results refer to its values.
 */
export const defaultRequest = (run: Run, named: NamedOperation, server: NodeId | null): Operation =>
  withUnusedLetterValue(
    run,
    withNextKey(run, operationForButton(run, withFirstKey(run, named), server)),
  );

/** Like `defaultRequest`, for the W key and the form. Null if writes are unsupported. */
export const defaultWrite = (run: Run): Operation | null => {
  const operation = nextDefaultWrite(run);
  return operation && withUnusedLetterValue(run, withNextKey(run, operation));
};
