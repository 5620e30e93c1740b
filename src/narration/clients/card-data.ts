import { resultText, wordsOf } from '../../kit/presentation/words.ts';
import {
  argumentsOf,
  isCustomOperation,
  parseSignature,
} from '../../sim/clients/custom-operation.ts';
import {
  isRead,
  keysOf,
  type Operation,
  type OperationRecord,
  type OperationResult,
} from '../../sim/clients/operation.ts';
import { isLocalQuery, requestLabel } from '../text/operations.ts';

/** The data of a request or a reply, as a client's card shows it. */
export interface ClientCardData {
  /** The key, or else a word for the request: `x`, `propose`. */
  readonly subject: string;
  /** One value, or several siblings. The list is empty while a read has no answer. */
  readonly values: readonly string[];
}

/** The word that is shown for a key without a value. */
export const NO_VALUE_PLACEHOLDER = 'empty';

/** Whether a request reads stored keys. */
export const readsKeys = ({ kind }: Operation): boolean => isRead(kind) || kind === 'read(key)';

const subjectOf = (operation: Operation): string => {
  if (isCustomOperation(operation) && !readsKeys(operation))
    return wordsOf(parseSignature(operation.kind).name);
  return operation.kind === 'propose' ? 'value' : keysOf(operation).join(', ');
};

const requestData = (operation: Operation): ClientCardData => {
  const subject = subjectOf(operation);
  const showing = (value: string, about = subject): ClientCardData => ({
    subject: about,
    values: [value],
  });
  if (readsKeys(operation) || isLocalQuery(operation)) return { subject, values: [] };
  if (operation.kind === 'write(key+value)') return showing(operation.value, operation.key);
  if (isCustomOperation(operation)) {
    const given = argumentsOf(operation);
    return given.length === 0 ? showing(subject, '') : showing(given.join(', '));
  }
  switch (operation.kind) {
    case 'put':
    case 'propose':
      return showing(operation.value);
    case 'cas':
      return showing(`${operation.expected ?? NO_VALUE_PLACEHOLDER} → ${operation.value}`);
    case 'add':
      return showing(`${operation.amount < 0 ? '−' : '+'}${Math.abs(operation.amount)}`);
    case 'append':
    case 'insert':
    case 'insertAt':
      return showing(`+ ${operation.value}`);
    case 'remove':
      return showing(`− ${operation.value}`);
    case 'delete':
      return showing(NO_VALUE_PLACEHOLDER);
    case 'deleteAt':
      return showing(`position ${operation.index}`);
    case 'sample':
      return showing(`${operation.source}()`);
    default:
      return showing(requestLabel(operation), '');
  }
};

const returnedValues = (result: OperationResult): readonly string[] => {
  if (result.kind !== 'value') return [resultText(result)];
  const { collection, elements = [], value } = result;
  if (collection === 'set') return [`{${elements.join(', ')}}`];
  if (collection === 'text')
    return [`“${elements.join(elements.every(({ length }) => length === 1) ? '' : ' ')}”`];
  return elements.length > 1 ? elements : [value || NO_VALUE_PLACEHOLDER];
};

/** Returns the data in a request's reply if it has any, and otherwise in the request. */
export const requestOrReplyDataOf = ({ operation, result }: OperationRecord): ClientCardData => {
  const asked = requestData(operation);
  if (result === null || result.kind === 'done' || result.kind === 'swapped') return asked;
  const values = returnedValues(result);
  if (operation.kind === 'deleteAt')
    return result.kind === 'value' && result.value
      ? { ...asked, values: [`− ${result.value}`] }
      : asked;
  const hasArguments =
    isCustomOperation(operation) && !readsKeys(operation) && argumentsOf(operation).length > 0;
  return { subject: hasArguments ? requestLabel(operation) : subjectOf(operation), values };
};

/** Formats data on one line: `x: milk | cocoa`. */
export const formatClientCardData = ({ subject, values }: ClientCardData): string =>
  [subject, values.join(' | ')].filter(Boolean).join(': ');
