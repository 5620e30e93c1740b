import {
  namedOperationsOf,
  nextDefaultWrite,
  operationsOnObject,
  splitToolbarAndMenuOperations,
} from '../../narration/cluster.ts';
import { isLocalQuery } from '../../narration/text.ts';
import { isRead, type NamedOperation, type OperationKind } from '../../sim/clients/operation.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';

/** Where a protocol's operations appear in the toolbar. */
export interface ToolbarArrangement {
  readonly buttons: readonly NamedOperation[];
  /** The operations in the menu. */
  readonly others: readonly NamedOperation[];
  /** The operation whose button has a text field for the user's own data. */
  readonly field: NamedOperation | undefined;
  /**
   * True if the protocol's operations only observe, as with a failure detector, so that nothing happens until the user
   * causes a fault.
   */
  readonly startsWithFaults: boolean;
}

const KINDS_WITH_DATA: readonly string[] = [
  'put',
  'transaction',
  'propose',
  'append',
  'insert',
  'insertAt',
];

/**
 * Returns true if the user types the operation's value. A protocol fixes a value that has a meaning, such as an order
 * to attack.
 */
const takesData = ({ defaultWrite }: Protocol, named: NamedOperation): boolean =>
  (KINDS_WITH_DATA.includes(named.kind) || named.kind.endsWith('(value)')) &&
  !named.opensForm &&
  (named.values !== undefined || (named.value ?? defaultWrite) === undefined);

/** Whether an operation only asks one server for its own view or clock. */
export const isLocalObservation = (named: NamedOperation): boolean =>
  isLocalQuery(named) || named.kind === 'time()';

/**
 * Divides the operations on one data object between the toolbar's buttons and its menu. A narrow toolbar has buttons
 * only for the first edit and the read.
 */
const arrangeObject = (
  protocol: Protocol,
  object: string,
  isNarrow: boolean,
): Pick<ToolbarArrangement, 'buttons' | 'others'> => {
  const all = operationsOnObject(protocol, object);
  const buttons = all.filter(({ kind }, index) => !isNarrow || index === 0 || isRead(kind));
  return { buttons, others: all.filter((each) => !buttons.includes(each)) };
};

/** Returns the kind of request that the W key sends. */
export const defaultWriteKindOf = (
  run: Run,
  object: string | undefined,
): OperationKind | undefined =>
  (object ? operationsOnObject(run.protocol, object)[0] : nextDefaultWrite(run))?.kind;

/**
 * Arranges the toolbar so that its first button makes the protocol do something, and queries come last. If `object` is
 * given, only the operations on that data object are shown.
 */
export const arrangeToolbar = (
  { protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>,
  isNarrow = false,
  object?: string,
): ToolbarArrangement => {
  const all = namedOperationsOf(protocol).toSorted(
    (one, other) => Number(isLocalObservation(one)) - Number(isLocalObservation(other)),
  );
  const arranged = object
    ? arrangeObject(protocol, object, isNarrow)
    : splitToolbarAndMenuOperations({ protocol, scenario }, isNarrow, all);
  const buttons = arranged.buttons.filter(({ isStep }) => !isStep);
  return {
    buttons,
    others: arranged.others.filter(({ isStep }) => !isStep),
    field: buttons.find((named) => takesData(protocol, named)),
    startsWithFaults: all.length > 0 && all.every(isLocalObservation),
  };
};

/**
 * Returns two requests that can conflict, one for each client. Empty if the protocol has no such requests, or there is
 * only one client.
 */
export const racingRequests = (run: Run, object: string | undefined): readonly NamedOperation[] => {
  const { protocol, scenario } = run;
  const kinds = protocol.freePlay?.race;
  if (kinds === null || scenario.clients.filter(({ byHand }) => !byHand).length < 2) return [];
  if (kinds)
    return kinds.flatMap(
      (kind) => namedOperationsOf(protocol).find((each) => each.kind === kind) ?? [],
    );
  const [first] = arrangeToolbar(run, false, object).buttons;
  return first && !isRead(first.kind) && !isLocalObservation(first) ? [first, first] : [];
};
