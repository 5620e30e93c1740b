import { isFreePlay } from '../../protocols/free-play.ts';
import { isCustomKind, parseSignature } from '../../sim/clients/custom-operation.ts';
import {
  isRead,
  keysOf,
  makeOperation,
  type Operation,
  type WorkloadKind,
} from '../../sim/clients/operation.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Workload } from '../../sim/scenario/scenario.ts';
import { writtenBy } from './written-values.ts';

/** The run members that the next operation depends on. */
export type NextOperationInputs = Pick<
  Run,
  'scenario' | 'nowMicros' | 'operations' | 'eventCount' | 'protocol'
>;

/** The default key for reads and writes. */
const USUAL_KEY = 'x';
const USUAL_KEYS = ['x', 'y'] as const;

/** The number of recent operations that are searched for values that have already been written. */
const OPERATIONS_LOOKED_AT = 500;

/**
 * If clients have a workload, the values that the user writes start at a multiple of this, so that no value is written
 * twice.
 */
const FIRST_BY_HAND = 100;

/**
 * Returns the client operations that the user or the script has requested up to the current time, as opposed to a
 * workload's.
 */
export const scriptedOperationsSoFar = ({
  scenario,
  nowMicros,
}: NextOperationInputs): readonly Operation[] =>
  scenario.script.flatMap(({ atMicros, intervention }) =>
    atMicros <= nowMicros && intervention.kind === 'operation' ? [intervention.operation] : [],
  );

/**
 * Returns the workloads from which default keys and kinds of operation are taken. Free play has no workload, so it uses
 * those of the protocol's first story.
 */
export const usualWorkloads = ({
  protocol,
  scenario,
}: Pick<NextOperationInputs, 'protocol' | 'scenario'>): readonly Workload[] =>
  ((isFreePlay(scenario) && protocol.scenarios[0]?.scenario) || scenario).clients.flatMap(
    ({ workload }) => workload ?? [],
  );

/** Returns the keys of the last manual operation, or else the keys of the clients' workload. */
const lastKeys = (run: NextOperationInputs): readonly string[] => {
  const keys = scriptedOperationsSoFar(run).findLast((each) => keysOf(each).length > 0);
  // After a read of the range x..z, the next operation uses x.
  if (keys !== undefined)
    return keysOf(keys).flatMap((key) => (isCustomKind(keys.kind) ? key.split('..', 1) : key));
  return usualWorkloads(run)[0]?.keys ?? [];
};

const largest = (operations: readonly Operation[], key: string): number =>
  operations
    .flatMap(writtenBy)
    .filter((written) => written.key === key && /^\d{1,9}$/.test(written.value))
    .reduce((most, { value }) => Math.max(most, Number(value)), 0);

/** Returns the next integer after the largest one written to a key. */
const nextValue = (run: NextOperationInputs, key: string): string => {
  const { operations, eventCount, scenario } = run;
  const issued: Operation[] = [];
  for (let place = operations.length - 1; place >= 0; place--) {
    const record = operations[place];
    if (issued.length >= OPERATIONS_LOOKED_AT) break;
    if (record !== undefined && record.invokedByEvent < eventCount) issued.push(record.operation);
  }
  const own = largest(scriptedOperationsSoFar(run), key);
  const seen = largest(issued, key);
  const others = scenario.clients.some(({ workload }) => workload !== undefined);
  if (own >= seen && own > 0) return String(own + 1);
  if (!others) return String(seen + 1);
  return String(Math.ceil((seen + 1) / FIRST_BY_HAND) * FIRST_BY_HAND);
};

/**
 * If the user has already made the same write, returns it with a new value, so that captions can tell the two writes
 * apart.
 */
export const withUnusedValue = (run: NextOperationInputs, operation: Operation): Operation =>
  operation.kind === 'put' &&
  scriptedOperationsSoFar(run).some((each) => isSameValue(each, operation))
    ? { ...operation, value: nextValue(run, operation.key) }
    : operation;

/**
 * The kinds of write, in order of preference for the default write. Transactions come first, because a single put would
 * bypass a commit protocol.
 */
export const PREFERRED_WRITE_KINDS = [
  'transaction',
  'put',
  'propose',
  'append',
  'insert',
  'insertAt',
  'add',
  'sample',
] as const satisfies readonly WorkloadKind[];

/** For each kind of edit to a counter, set or list, the kind of write to use next. A put would have the wrong type. */
const continuations: Partial<Record<Operation['kind'], WorkloadKind>> = {
  add: 'add',
  insert: 'insert',
  remove: 'insert',
  insertAt: 'insertAt',
  deleteAt: 'insertAt',
};

const continuedKind = (run: NextOperationInputs): WorkloadKind | undefined => {
  const last =
    scriptedOperationsSoFar(run).findLast(({ kind }) => !isRead(kind))?.kind ??
    usualWorkloads(run)[0]?.operations[0];
  const kind = last && continuations[last];
  return kind && run.protocol.operations.includes(kind) ? kind : undefined;
};

/** Returns the element that was last inserted into a set, or the empty string. */
const lastInserted = ({ operations, eventCount }: NextOperationInputs, key: string): string =>
  operations
    .slice(-OPERATIONS_LOOKED_AT)
    .flatMap(({ operation, invokedByEvent }) =>
      invokedByEvent < eventCount && operation.kind === 'insert' && operation.key === key
        ? [operation.value]
        : [],
    )
    .at(-1) ?? '';

const keysFor = (run: NextOperationInputs, kind: WorkloadKind): readonly string[] => {
  const named = run.protocol.namedOperations?.find((each) => each.kind === kind);
  if (named?.keys && isFreePlay(run.scenario)) {
    const usual = named.keys(run.scenario.nodes);
    // Keep using keys that the user chose, so that the next transaction conflicts with the locks of the last one.
    const last = scriptedOperationsSoFar(run).findLast((each) => each.kind === 'transaction');
    const own = last ? keysOf(last) : [];
    return own.length > 0 && !own.some((key) => usual.includes(key)) ? own : usual;
  }
  const workloadKeys = usualWorkloads(run)[0]?.keys ?? [];
  return [...new Set([...lastKeys(run), ...workloadKeys, ...USUAL_KEYS])].slice(
    0,
    USUAL_KEYS.length,
  );
};

/**
 * Returns the first value that the protocol suggests for a kind of operation, and that the user has not yet written.
 */
const nextOffered = (run: NextOperationInputs, kind: WorkloadKind): string | undefined =>
  run.protocol.namedOperations
    ?.find((each) => each.kind === kind)
    ?.values?.find((offered) =>
      scriptedOperationsSoFar(run)
        .flatMap(writtenBy)
        .every(({ value }) => value !== offered),
    );

/** Returns an operation of a kind, by default on the last key used and with a value not written before. */
export const nextDefaultOperation = (
  run: NextOperationInputs,
  kind: WorkloadKind,
  key = lastKeys(run)[0] ?? run.protocol.defaultWrite?.key ?? USUAL_KEY,
  value = nextOffered(run, kind) ?? run.protocol.defaultWrite?.value,
): Operation =>
  makeOperation(kind, {
    key,
    keys: keysFor(run, kind),
    value: (each) =>
      value ?? nextValue(run, isCustomKind(kind) && !parseSignature(kind).hasKey ? '' : each),
    expected: () => null,
    removed: () => lastInserted(run, key) || (value ?? '1'),
    // Insert at the end of the text, as typing does.
    index: () =>
      kind === 'insertAt'
        ? scriptedOperationsSoFar(run).filter((each) => each.kind === kind && each.key === key)
            .length
        : 0,
    amount: () => 1,
    sampled: () => 'random',
  });

/**
 * Returns the default write: the next value for the last key used, or the protocol's usual value. Null if
 * writes are unsupported.
 */
export const nextDefaultWrite = (run: NextOperationInputs): Operation | null => {
  const kind =
    continuedKind(run) ??
    PREFERRED_WRITE_KINDS.find((each) => run.protocol.operations.includes(each)) ??
    run.protocol.operations.find(isCustomKind);
  if (kind === undefined) return null;
  const usual = run.protocol.defaultWrite;
  // The key of a custom operation, such as a graph's vertex, may not suit the protocol's usual write.
  const followsCustom =
    !isCustomKind(kind) && isCustomKind(scriptedOperationsSoFar(run).at(-1)?.kind ?? '');
  return nextDefaultOperation(run, kind, usual && followsCustom ? usual.key : undefined);
};

/** Returns the default read, or null if reads are unsupported. */
export const nextDefaultRead = (run: NextOperationInputs): Operation | null =>
  run.protocol.operations.includes('get') ? nextDefaultOperation(run, 'get') : null;
