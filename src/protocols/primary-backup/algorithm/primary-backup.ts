import { compileNode, defineHandlerNode, readsAndWrites } from '../../../kit/internal.ts';
import { startSession } from './appointment.ts';
import { primaryBackupMachine } from './machine.ts';
import { initialState, type PrimaryBackup } from './state.ts';

/** The client operations, including the operator's command to promote a backup. */
export const operations = [...readsAndWrites, 'administer'] as const;

/** The node that runs the chart in `machine.ts`, with its variables and its disk. */
export const primaryBackupNode = defineHandlerNode(
  compileNode<PrimaryBackup>(primaryBackupMachine, {
    updates: 'immutable',
    id: 'primary-backup',
    initialState,
    serves: operations,
    durable: {
      epoch: 'primary-backup/store-before-acknowledging',
      log: 'primary-backup/store-before-acknowledging',
      metadata: 'always',
    },
    start: startSession,
  }),
);
