// A released import path.

export { readCommand, readOperation } from './initial-state/read-command.ts';
export {
  type Answer,
  answerFromSession,
  apply,
  applyToStore,
  type Command,
  emptyStore,
  execute,
  isForgotten,
  isSameRequest,
  isStaleRequest,
  type KeyValueOperation,
  type Session,
  type Store,
} from './replica/key-value.ts';
