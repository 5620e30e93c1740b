import { formatList, resultText } from '../../kit/presentation/words.ts';
import {
  argumentsOf,
  type CustomOperation,
  isCustomOperation,
} from '../../sim/clients/custom-operation.ts';
import {
  type Operation,
  type OperationResult,
  operationText,
  siblingsIn,
  writtenBy,
} from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

/**
 * The wording of each query. A query's name is not a verb, so it needs words for what is asked and for the start of the
 * answer.
 */
const QUERIES: Readonly<Record<string, { readonly asks: string; readonly answer: string }>> = {
  'balance()': { asks: 'its balance', answer: 'its balance is' },
  'decision()': { asks: 'its decision', answer: 'its decision is' },
  'delivered()': { asks: 'what it has delivered', answer: 'it has delivered' },
  'estimate()': { asks: 'its estimate', answer: 'its estimate is' },
  'learned()': { asks: 'what it has learned', answer: 'it has learned' },
  'members()': { asks: 'its members', answer: 'its members are' },
  'suspects()': { asks: 'its suspects', answer: 'its suspects are' },
  'trusted()': { asks: 'its leader', answer: 'its leader is' },
};

/** Returns whether an operation asks a server for its own view, such as its decision. */
export const isLocalQuery = ({ kind }: Pick<Operation, 'kind'>): boolean => kind in QUERIES;

/** The wording of the custom operations of built-in protocols, whose names do not read as a task. */
const TASKS: Readonly<Record<string, (...values: string[]) => string>> = {
  'subscribe(key)': (topic) => `subscribe to ${topic}`,
  'unsubscribe(key)': (topic) => `unsubscribe from ${topic}`,
  'publish(key+value)': (topic, value) => `publish ${value} to ${topic}`,
  'elect()': () => 'start an election',
  'snapshot()': () => 'take a snapshot',
  'time()': () => 'read the clock',
  'sync()': () => 'start a clock poll',
  'lock()': () => 'acquire the lock',
  'notify()': () => 'send a message',
  'deposit()': () => 'make a deposit',
  'interest()': () => 'add interest',
  'lookup(key)': (key) => `look up ${key}`,
  'stabilize()': () => 'stabilise',
  'query()': () => 'run a query',
  'input(value)': (value) => `take ${value} as its input`,
  'edge(key+value)': (from, to) => `add the edge ${from} → ${to}`,
  'checkout(key)': (cart) => `check out ${cart}`,
  'detect(key)': (key) => `check whether ${key} is deadlocked`,
  'collect(key)': (key) => `check whether ${key} is garbage`,
  'transfer(key+value)': (to, amount) => `transfer ${amount} to ${to}`,
};

const customTask = (operation: CustomOperation): string =>
  TASKS[operation.kind]?.(...argumentsOf(operation)) ?? operationText(operation);

/** Describes an operation as a task: `write x=7`, `remove 8 from cart`. */
export const formatOperationAsTask = (operation: Operation, server?: NodeId): string => {
  const query = QUERIES[operation.kind];
  if (query !== undefined) return `report ${query.asks}`;
  if (isCustomOperation(operation)) return customTask(operation);
  switch (operation.kind) {
    case 'put':
      return `write ${operation.key}=${operation.value}`;
    case 'transaction':
      return `commit ${formatList(operation.writes.map(({ key, value }) => `${key}=${value}`))}`;
    case 'get':
      return `read ${operation.key}`;
    case 'getAll':
      return `read ${formatList(operation.keys)}`;
    case 'cas':
      return `swap ${operation.key} from ${operation.expected ?? 'nothing'} to ${operation.value}`;
    case 'append':
      return `append ${operation.value} to ${operation.key}`;
    case 'add':
      return `add ${operation.amount} to ${operation.key}`;
    case 'insert':
      return `add ${operation.value} to ${operation.key}`;
    case 'remove':
      return `remove ${operation.value} from ${operation.key}`;
    case 'insertAt':
      return `insert ${operation.value} at position ${operation.index} of ${operation.key}`;
    case 'deleteAt':
      return `delete position ${operation.index} of ${operation.key}`;
    case 'sample':
      return `store ${operation.source}() in ${operation.key}`;
    case 'administer': {
      const { action } = operation;
      if (action.kind === 'split') return `split the range at ${action.atKey}`;
      if (action.kind === 'transferLeadership' && action.to === server) return 'take over';
      return action.kind === 'changeMembers'
        ? `change the members to ${formatList(action.members)}`
        : `transfer the leadership to ${action.to}`;
    }
    case 'delete':
    case 'propose':
      return operationText(operation);
  }
};

/** Describes an operation as a task, in its protocol's own words if it has any: `give the order to attack`. */
export const formatOperationInProtocolWords = (
  { namedOperations }: Pick<Protocol, 'namedOperations'>,
  operation: Operation,
  server?: NodeId,
): string => {
  const task = namedOperations?.find(({ kind }) => kind === operation.kind)?.task;
  return task && operation.kind === 'put'
    ? `${task} ${operation.value}`
    : formatOperationAsTask(operation, server);
};

/** Labels a client's request, in words where its short form would need symbols: `put x=7`, `add 8 to cart`. */
export const requestLabel = (operation: Operation): string => {
  if (isCustomOperation(operation)) return operationText(operation);
  switch (operation.kind) {
    case 'insertAt':
      return `insert ${operation.value} at ${operation.index}`;
    case 'cas':
    case 'append':
    case 'add':
    case 'insert':
    case 'remove':
    case 'deleteAt':
      return formatOperationAsTask(operation);
    default:
      return operationText(operation);
  }
};

/** Describes the result of a successful operation, as a clause. */
export const describeOperationResult = (operation: Operation, result: OperationResult): string => {
  const request = `the request to ${formatOperationAsTask(operation)}`;
  if (result.kind === 'done') return `${request} succeeded`;
  if (result.kind === 'swapped')
    return `${request} ${result.swapped ? 'succeeded' : 'changed nothing, because the value did not match'}`;
  const siblings = siblingsIn(result);
  if (siblings && operation.kind === 'get') return `${operation.key}={${siblings.join(', ')}}`;
  if (result.kind === 'value' && operation.kind === 'get')
    return result.value === null || result.value === ''
      ? `${operation.key} is empty`
      : `${operation.key}=${result.value}`;
  const query = QUERIES[operation.kind];
  if (query !== undefined) return `${query.answer} ${resultText(result) || 'none'}`;
  if (operation.kind === 'propose') return `the chosen value is ${resultText(result)}`;
  return `${request} returned ${resultText(result)}`;
};

/** Returns the word for a request that has failed. A protocol that offers transactions runs a single write as one too. */
export const failedRequestWordOf = (
  { namedOperations = [] }: Pick<Protocol, 'namedOperations'>,
  operation: Operation,
): string =>
  ['transaction', 'commit()'].includes(operation.kind) ||
  (namedOperations.some(({ kind }) => kind === 'transaction') && writtenBy(operation).length > 0)
    ? 'aborted'
    : 'refused';
