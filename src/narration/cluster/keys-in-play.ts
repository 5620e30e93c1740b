import { isFreePlay, isPrepared } from '../../protocols/free-play.ts';
import { keysOf } from '../../sim/clients/operation.ts';
import { arrangeOperations, objectInUse, operationFor } from './named-operations.ts';
import type { OperationRun } from './next-operation.ts';

/** Returns the keys that the toolbar's first button would use before any action. */
const openingKeys = ({ protocol, scenario }: OperationRun): readonly string[] => {
  const opening = {
    protocol,
    scenario: { ...scenario, script: [] },
    operations: [],
    eventCount: 0,
    nowMicros: 0,
  };
  const [first] = arrangeOperations(opening).buttons;
  return first ? keysOf(operationFor(opening, first, null)) : [];
};

/**
 * Returns the keys for which the stage shows a slot even while it is empty: those that the scenario uses and, unless an
 * author has chosen the keys, the toolbar's default keys.
 */
export const keysInPlay = (run: OperationRun): readonly string[] => {
  const { script, clients } = run.scenario;
  const used = [
    ...script.flatMap(({ intervention }) =>
      intervention.kind === 'operation' ? keysOf(intervention.operation) : [],
    ),
    ...clients.flatMap(({ workload }) => workload?.keys ?? []),
  ];
  const isAuthored = used.length > 0 && (!isFreePlay(run.scenario) || isPrepared(run.scenario));
  const hasChosenObject = used.length > 0 && objectInUse(run) !== undefined;
  return [...new Set([...used, ...(isAuthored || hasChosenObject ? [] : openingKeys(run))])];
};
