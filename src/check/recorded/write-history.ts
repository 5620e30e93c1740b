import { writtenValues } from '../durability/written-values.ts';
import {
  byKey,
  type HistoryOperation,
  inInvocationOrder,
  type KeyOperation,
  type KeyOperationResult,
} from '../history.ts';
import { asModelled, inferModel, type ModelName } from '../linearizability/models.ts';
import { ednOfText } from './value-text.ts';

/** Returns the operations on those keys that a format can represent completely. */
export const representableIn = (
  form: 'edn' | 'json',
  history: readonly HistoryOperation[],
): readonly HistoryOperation[] => {
  const isTold = (all: readonly HistoryOperation[]): boolean =>
    form === 'edn'
      ? recordedModel(all) !== null
      : all.every(({ operation }) => operation.kind !== 'other' || 'keys' in operation);
  const told = new Map([...byKey(history)].map(([key, all]) => [key, isTold(all)]));
  return history.filter(({ operation }) => told.get(operation.key));
};

/** Returns a key's model in a Jepsen recording, or null if Jepsen has no such object. */
const recordedModel = (operations: readonly HistoryOperation[]): ModelName | null => {
  const isOnly = (...kinds: readonly KeyOperation['kind'][]): boolean =>
    operations.every(({ operation }) => kinds.includes(operation.kind));
  if (isOnly('put', 'get', 'cas', 'delete')) return inferModel(operations);
  if (isOnly('append', 'get', 'delete')) return 'append-list';
  if (isOnly('add', 'get')) return 'counter';
  return isOnly('insert', 'get', 'delete') ? 'set' : null;
};

/**
 * Formats a history as JSON Lines in this project's own format, one operation per line.
 * `readHistory` restores it exactly.
 */
export const historyAsJsonLines = (history: readonly HistoryOperation[]): string =>
  history
    .map((record) => {
      const { operation } = record;
      const asked = 'keys' in operation ? { kind: 'getAll', keys: operation.keys } : operation;
      return `${JSON.stringify({ ...record, operation: asked })}\n`;
    })
    .join('');

/**
 * Formats a history as Jepsen's EDN, one event per line, with `:key` and `:time` in nanoseconds.
 *
 * `readHistory` restores the same operations in the same order. IDs are renumbered, and a client
 * named p and a number becomes that process. Simultaneous events are ordered so that their
 * operations stay concurrent, except those of one client. A compare-and-swap that found another
 * value is written as failed, as in Jepsen.
 *
 * @param history the result of `representableIn`
 */
export const historyAsEdn = (history: readonly HistoryOperation[]): string => {
  const models = new Map([...byKey(history)].map(([key, all]) => [key, recordedModel(all)]));
  const written = new Map([...byKey(history)].map(([key, all]) => [key, writtenValues(all)]));
  return eventsOf(history)
    .map(({ record: given, type, atMicros }) => {
      const kind = models.get(given.operation.key) ?? 'key-value';
      const record = asModelled(kind, given, written.get(given.operation.key) ?? new Set());
      const fields = [
        `:process ${processOf(record.client)}`,
        `:type :${type}`,
        `:f :${functionOf(record.operation)}`,
        ...(record.operation.key === '' ? [] : [`:key ${JSON.stringify(record.operation.key)}`]),
        `:value ${type === 'ok' ? toldValue(record, kind) : askedValue(record.operation)}`,
        `:time ${Math.round(atMicros * 1000)}`,
      ];
      return `{${fields.join(', ')}}\n`;
    })
    .join('');
};

interface WrittenEvent {
  readonly record: HistoryOperation;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly atMicros: number;
}

/**
 * Orders invocations and completions by time. On a tie, an invocation goes first unless the
 * completion is its own client's.
 */
const eventsOf = (history: readonly HistoryOperation[]): readonly WrittenEvent[] => {
  const events: (WrittenEvent & { readonly rank: number; readonly place: number })[] = [];
  const endsOf = new Set<string>();
  // A client that starts another operation has abandoned its pending one.
  const nextOf = new Map<HistoryOperation, HistoryOperation>();
  const lastOf = new Map<string, HistoryOperation>();
  for (const record of inInvocationOrder(history)) {
    const last = lastOf.get(record.client);
    if (last !== undefined) nextOf.set(last, record);
    lastOf.set(record.client, record);
  }
  const isInstant = ({ invokedAtMicros, completedAtMicros }: HistoryOperation): boolean =>
    invokedAtMicros === completedAtMicros;
  for (const record of history)
    if (record.completedAtMicros !== null && !isInstant(record))
      endsOf.add(`${record.completedAtMicros} ${record.client}`);
  for (const [place, record] of history.entries()) {
    const { invokedAtMicros, completedAtMicros, outcome, client } = record;
    const type =
      outcome === 'unknown' ? 'info' : outcome === 'ok' && isRefused(record) ? 'fail' : outcome;
    const follows = endsOf.has(`${invokedAtMicros} ${client}`);
    events.push({
      record,
      type: 'invoke',
      atMicros: invokedAtMicros,
      rank: follows ? 2 : 0,
      place,
    });
    const next = nextOf.get(record);
    if (completedAtMicros === null && next !== undefined)
      events.push({ record, type, atMicros: next.invokedAtMicros, rank: 0, place });
    if (completedAtMicros !== null) {
      const rank = isInstant(record) ? 3 : 1;
      events.push({ record, type, atMicros: completedAtMicros, rank, place });
    }
  }
  return events.sort((a, b) => a.atMicros - b.atMicros || a.rank - b.rank || a.place - b.place);
};

const isRefused = ({ result }: HistoryOperation): boolean =>
  result?.kind === 'swapped' && !result.swapped;

const processOf = (client: string): string => {
  const number = /^p(0|[1-9]\d*)$/.exec(client)?.[1];
  return number ?? (/^:[^\s"[\](){},;]+$/.test(client) ? client : JSON.stringify(client));
};

const functionOf = ({ kind }: KeyOperation): string => {
  switch (kind) {
    case 'get':
      return 'read';
    case 'put':
      return 'write';
    case 'insert':
      return 'add';
    default:
      return kind;
  }
};

const ednOrNil = (text: string | null): string => (text === null ? 'nil' : ednOfText(text));

const askedValue = (operation: KeyOperation): string => {
  switch (operation.kind) {
    case 'put':
    case 'append':
    case 'insert':
      return ednOfText(operation.value);
    case 'add':
      return String(operation.amount);
    case 'cas':
      return `[${ednOrNil(operation.expected)} ${ednOrNil(operation.value)}]`;
    default:
      return 'nil';
  }
};

const toldValue = ({ operation, result }: HistoryOperation, model: ModelName): string =>
  operation.kind === 'get' ? resultValue(result, model) : askedValue(operation);

const resultValue = (result: KeyOperationResult | null, model: ModelName): string => {
  switch (result?.kind) {
    case 'number':
      return String(result.value);
    case 'list': {
      const values = result.values.map(ednOfText).join(' ');
      return model === 'set' ? `#{${values}}` : `[${values}]`;
    }
    case 'value':
      return ednOrNil(result.value);
    default:
      return 'nil';
  }
};
