import {
  namedOperationsOf,
  nextDefaultOperation,
  usualWorkloads,
} from '../../../narration/cluster.ts';
import { sendOperation } from '../../../session/actions/commands.ts';
import { pageSession } from '../../../session/store.ts';
import { argumentsOf, isCustomOperation } from '../../../sim/clients/custom-operation.ts';
import { keyOf, type NamedOperation, type Operation } from '../../../sim/clients/operation.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { MenuGroups } from '../../../ui/Menu.tsx';

const USUAL_KEYS = ['x', 'y'];
const MAX_KEYS = 3;

/**
 * Returns the keys to list in a client's step menu: those that the run's single-key steps have used, plus the
 * protocol's usual keys, up to `MAX_KEYS`.
 */
const keysOf = (run: Run, steps: readonly NamedOperation[]): readonly string[] => {
  const used = run.scenario.script.flatMap(({ intervention: action }) =>
    action.kind === 'operation' &&
    steps.some(({ key, kind }) => key === undefined && kind === action.operation.kind)
      ? (keyOf(action.operation) ?? [])
      : [],
  );
  const usual = usualWorkloads(run)[0]?.keys ?? (new Set(used).size < 2 ? USUAL_KEYS : []);
  return [...new Set([...used, ...usual])].slice(0, MAX_KEYS).sort();
};

/**
 * Returns the menu of a client's possible next transaction steps. It lists the steps that take a key, then those that
 * do not, and then an item that opens a form for other arguments.
 */
export const transactionStepMenu = (run: Run, client: NodeId): MenuGroups => {
  const steps = namedOperationsOf(run.protocol).filter(({ isStep }) => isStep);
  const asked = { client, server: null };
  const item = (label: string, operation: Operation) => ({
    label:
      `${label} ${isCustomOperation(operation) ? argumentsOf(operation).join('=') : ''}`.trim(),
    onSelect: () => void sendOperation(run, operation, asked, 'stage', pageSession),
  });
  const keyed = steps.filter(({ kind }) => keyOf(nextDefaultOperation(run, kind)) !== null);
  return [
    keyed.flatMap(({ key, kind, label }) =>
      (key === undefined ? keysOf(run, steps) : [key]).map((each) =>
        item(label, nextDefaultOperation(run, kind, each)),
      ),
    ),
    steps
      .filter((step) => !keyed.includes(step))
      .map(({ kind, label }) => item(label, nextDefaultOperation(run, kind))),
    [{ label: 'Other key or value…', onSelect: () => pageSession.draft('write', asked) }],
  ];
};
