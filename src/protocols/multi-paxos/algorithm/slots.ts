import {
  answerFromSession,
  applyToStore,
  type CommandReply,
  emptyStore,
  isRead,
  isStaleRequest,
  type Command as KeyValueCommand,
  type NodeId,
  commandText as operationText,
  type RequestId,
  type Store,
  withEntry,
} from '../../../kit/internal.ts';

/** A new set of acceptors, decided like any command ("Paxos Made Simple", §3). */
export interface Reconfiguration {
  readonly members: readonly NodeId[];
  readonly request: RequestId | null;
}

/** A client operation, a reconfiguration, or null for a no-op. */
export type Command = KeyValueCommand | Reconfiguration | null;

/** A command for a slot under a ballot (van Renesse's pvalue). */
export interface Pvalue {
  readonly ballot: number;
  readonly slot: number;
  readonly command: Command;
}

/** Counts distinct slots; a slot can be reported as both accepted and decided. */
export const slotCount = (pvalues: readonly Pvalue[]): number =>
  new Set(pvalues.map(({ slot }) => slot)).size;

export const isReconfiguration = (command: Command): command is Reconfiguration =>
  command !== null && 'members' in command;

/** Whether a command can change the state machine, unlike a read or a no-op. */
export const hasEffect = (command: Command): boolean =>
  command !== null && (isReconfiguration(command) || !isRead(command.operation.kind));

/** Formats a command: `x=7`, `members n1 n2 n4`, `no-op`. */
export const commandText = (command: Command): string => {
  if (command === null) return 'no-op';
  return isReconfiguration(command)
    ? `members ${command.members.join(' ')}`
    : operationText(command.operation);
};

/** Formats a command briefly enough for a cell or a message. */
export const commandLabel = (command: Command): string =>
  isReconfiguration(command) ? 'config' : commandText(command);

/** The members from a given slot onwards. */
export interface Configuration {
  readonly fromSlot: number;
  readonly members: readonly NodeId[];
}

/** Returns a slot's members. `configurations` must be in slot order. */
export const membersAt = (
  configurations: readonly Configuration[],
  slot: number,
): readonly NodeId[] =>
  (configurations.findLast(({ fromSlot }) => fromSlot <= slot) ?? configurations[0])?.members ?? [];

/** The replicated state machine: the key-value store and the configuration history. */
export interface StateMachine {
  readonly store: Store;
  readonly configurations: readonly Configuration[];
}

export const newMachine = (members: readonly NodeId[]): StateMachine => ({
  store: emptyStore,
  configurations: [{ fromSlot: 1, members }],
});

/** The reconfiguration delay in slots, and whether requests are deduplicated. */
export interface Execution {
  readonly delay: number;
  readonly once: boolean;
}

/** Applies a slot's command, and returns the new state and any reply. */
export const applyCommand = (
  machine: StateMachine,
  { command, slot }: Pvalue,
  { delay, once }: Execution,
): { readonly machine: StateMachine; readonly answer: CommandReply | null } => {
  if (command === null) return { machine, answer: null };
  if (!isReconfiguration(command)) {
    const { answer, store } = applyToStore(machine.store, command, once);
    return { machine: { ...machine, store }, answer };
  }
  const { members, request } = command;
  const configurations = [...machine.configurations, { fromSlot: slot + delay, members }];
  if (request === null) return { machine: { ...machine, configurations }, answer: null };
  const { store } = machine;
  const previous = answerFromSession(store, request);
  const isDuplicate = once && (previous !== null || isStaleRequest(store, request));
  if (isDuplicate) return { machine, answer: previous };
  const result = { kind: 'done' } as const;
  const sessions = withEntry(store.sessions, request.client, {
    sequence: request.sequence,
    result,
  });
  return {
    machine: { store: { ...store, sessions }, configurations },
    answer: { request, result },
  };
};
