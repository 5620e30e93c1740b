import {
  commandText,
  defineNotes,
  operationIdOf,
  type RequestId,
  type WriteExecution,
  type WriteOperation,
} from '../../../kit/internal.ts';

interface Executed {
  readonly done: WriteExecution & { readonly operation: WriteOperation; readonly first: string };
}

const changesText = ({ done }: Executed): string =>
  done.changes.map(({ key, value }) => `${key} is ${value ?? 'deleted'}`).join(', ') ||
  'nothing changes';

const isExecuted = (request: RequestId): string => `${operationIdOf(request)} ∈ executed`;

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  'recognise-retry': {
    rule: 'send-to-all/execute-once',
    text: ({ client }: RequestId) =>
      `recognises a retry from ${client} and returns the stored result`,
    values: isExecuted,
  },
  'read-locally': {},
  'execute-and-relay': {
    section: 'Replica coordination',
    text: (data: Executed) =>
      `executes ${commandText(data.done.operation)} and relays it to the other replicas: ${changesText(data)}`,
    values: changesText,
  },
  'ignore-duplicate': {
    rule: 'send-to-all/execute-once',
    text: 'ignores a duplicate write',
    values: isExecuted,
  },
  'execute-relayed': {
    section: 'Replica coordination',
    text: (data: Executed) =>
      `executes ${commandText(data.done.operation)} from ${data.done.first}: ${changesText(data)}`,
    values: changesText,
  },
});
