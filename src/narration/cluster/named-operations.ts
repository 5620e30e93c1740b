import { wordsOf } from '../../kit/presentation/words.ts';
import { isFreePlay, isPrepared } from '../../protocols/free-play.ts';
import { capitalised } from '../../scenario/wording.ts';
import { isCustomKind, parseSignature } from '../../sim/clients/custom-operation.ts';
import {
  isRead,
  keysOf,
  type NamedOperation,
  type Operation,
} from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import {
  type NextOperationInputs,
  nextDefaultOperation,
  PREFERRED_WRITE_KINDS,
  scriptedOperationsSoFar,
  usualWorkloads,
} from './next-operation.ts';

/** The number of operations that fit the toolbar. */
const MAX_BUTTONS = 3;

/**
 * The total length of the operation labels that fit on a phone beside the fault buttons, enough for `Write` and `Read`.
 */
const MAX_NARROW_LETTERS = 10;

const WRITE_LABELS: Readonly<Record<(typeof PREFERRED_WRITE_KINDS)[number], string>> = {
  transaction: 'Transaction',
  put: 'Write',
  propose: 'Propose',
  append: 'Append',
  insert: 'Add to set',
  insertAt: 'Insert',
  add: 'Increment',
  sample: 'Sample',
};

/** Returns the operations that a protocol names, or else a write, its custom operations and a read. */
export const namedOperationsOf = ({
  operations,
  namedOperations,
}: Pick<Protocol, 'operations' | 'namedOperations'>): readonly NamedOperation[] => {
  if (namedOperations !== undefined) return namedOperations;
  const write = PREFERRED_WRITE_KINDS.find((kind) => operations.includes(kind));
  return [
    ...(write === undefined ? [] : [{ label: WRITE_LABELS[write], kind: write }]),
    ...operations
      .filter(isCustomKind)
      .map((kind) => ({ label: capitalised(wordsOf(parseSignature(kind).name)), kind })),
    ...(operations.includes('get') ? [{ label: 'Read', kind: 'get' } as const] : []),
  ];
};

const scripted = ({ scenario }: Pick<NextOperationInputs, 'scenario'>): readonly Operation[] =>
  scenario.script.flatMap(({ intervention }) =>
    intervention.kind === 'operation' ? [intervention.operation] : [],
  );

/**
 * Returns the object (such as a CRDT's counter or set) of the latest edit, or else of the first edit to come. Returns
 * undefined unless the protocol has several objects.
 */
export const lastEditedObject = (run: NextOperationInputs): string | undefined => {
  const edits = namedOperationsOf(run.protocol).filter(({ object }) => object);
  if (edits.length === 0) return undefined;
  const kinds = [
    ...[...scriptedOperationsSoFar(run).toReversed(), ...scripted(run)].map(({ kind }) => kind),
    ...usualWorkloads(run).flatMap(({ operations }) => operations),
  ];
  const [edit = edits[0]] = kinds.flatMap((kind) => edits.filter((each) => each.kind === kind));
  return edit?.object;
};

/** Returns the operations for one object: its own edits, followed by the operations that apply to any object. */
export const operationsOnObject = (
  protocol: Protocol,
  object: string,
): readonly NamedOperation[] => {
  const all = namedOperationsOf(protocol);
  return [
    ...all.filter((each) => each.object === object),
    ...all.filter((each) => each.object === undefined).map((each) => ({ ...each, object })),
  ];
};

type ArrangedRun = Pick<NextOperationInputs, 'protocol' | 'scenario'>;

/** Returns the operations that get a toolbar button: reads, and the kinds of write that the run uses. */
const mainOperations = (
  run: ArrangedRun,
  all: readonly NamedOperation[],
): readonly NamedOperation[] => {
  if (all.length <= MAX_BUTTONS) return all;
  // In an experiment, go by its script alone. It may use different operations from the first story, whose workload free
  // play normally follows.
  const isExperiment =
    isFreePlay(run.scenario) && isPrepared(run.scenario) && scripted(run).length > 0;
  const generated = isExperiment ? [] : usualWorkloads(run).flatMap(({ operations }) => operations);
  const used = new Set([...scripted(run).map(({ kind }) => kind), ...generated]);
  const writes = all.filter(({ kind }) => !isRead(kind));
  const usedWrites = writes.filter(({ kind }) => used.has(kind));
  const chosen = [
    ...all.filter(({ kind }) => isRead(kind)),
    ...(usedWrites.length > 0 ? usedWrites : writes),
  ].slice(0, MAX_BUTTONS);
  return all.filter((each) => chosen.includes(each));
};

/** Divides the named operations between the toolbar and its menu. A narrow toolbar keeps at least the first. */
export const splitToolbarAndMenuOperations = (
  run: ArrangedRun,
  isNarrow = false,
  all = namedOperationsOf(run.protocol),
): { readonly buttons: readonly NamedOperation[]; readonly others: readonly NamedOperation[] } => {
  const main = mainOperations(run, all);
  const fits = (count: number): boolean =>
    main.slice(0, count).reduce((sum, { label }) => sum + label.length, 0) <= MAX_NARROW_LETTERS;
  const buttons = main.filter((_, index) => !isNarrow || index === 0 || fits(index + 1));
  return { buttons, others: all.filter((each) => !buttons.includes(each)) };
};

/**
 * For some kinds of operation, the kinds of earlier operation whose key they reuse. For example, a removal applies to
 * the set that was last inserted into. Other kinds reuse their own kind's key.
 */
const KEY_SOURCES: Partial<Record<Operation['kind'], readonly Operation['kind'][]>> = {
  remove: ['insert'],
  get: ['get', 'put', 'transaction'],
};

/** Returns the operation that a button sends to a server at the moment shown. */
export const operationForButton = (
  run: NextOperationInputs,
  { kind, key, object, value }: NamedOperation,
  server: NodeId | null,
): Operation => {
  if (key === undefined) {
    const edit =
      object && namedOperationsOf(run.protocol).find((each) => each.object === object && each.key);
    return nextDefaultOperation(
      run,
      kind,
      edit ? keysOf(operationForButton(run, edit, server))[0] : undefined,
      value,
    );
  }
  const isModel = (each: Operation): boolean => (KEY_SOURCES[kind] ?? [kind]).includes(each.kind);
  const model = scriptedOperationsSoFar(run).findLast(isModel) ?? scripted(run).find(isModel);
  const keys = model ? keysOf(model) : [];
  const used = keys.includes(key) ? key : (keys[0] ?? key);
  // A key that names a server is a destination, which must differ from the sender.
  const other = server === 'n1' ? 'n2' : 'n1';
  return nextDefaultOperation(run, kind, used === server ? other : used, value);
};
