import { isFreePlay, isPrepared } from '../../protocols/free-play.ts';
import { keysOf } from '../../sim/clients/operation.ts';
import {
  lastEditedObject,
  operationForButton,
  splitToolbarAndMenuOperations,
} from './named-operations.ts';
import type { NextOperationInputs } from './next-operation.ts';

/** Returns the keys that the toolbar's first button would use before any action. */
const openingKeys = ({ protocol, scenario }: NextOperationInputs): readonly string[] => {
  const opening = {
    protocol,
    scenario: { ...scenario, script: [] },
    operations: [],
    eventCount: 0,
    nowMicros: 0,
  };
  const [first] = splitToolbarAndMenuOperations(opening).buttons;
  return first ? keysOf(operationForButton(opening, first, null)) : [];
};

/**
 * Returns the keys for which the stage shows a slot even while it is empty: those that the scenario uses and, unless an
 * author has chosen the keys, the toolbar's default keys.
 */
export const keysToShow = (run: NextOperationInputs): readonly string[] => {
  const { script, clients } = run.scenario;
  const used = [
    ...script.flatMap(({ intervention }) =>
      intervention.kind === 'operation' ? keysOf(intervention.operation) : [],
    ),
    ...clients.flatMap(({ workload }) => workload?.keys ?? []),
  ];
  const isAuthored = used.length > 0 && (!isFreePlay(run.scenario) || isPrepared(run.scenario));
  const hasChosenObject = used.length > 0 && lastEditedObject(run) !== undefined;
  return [...new Set([...used, ...(isAuthored || hasChosenObject ? [] : openingKeys(run))])];
};
