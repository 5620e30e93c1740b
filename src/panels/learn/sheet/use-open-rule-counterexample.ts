import { useCallback } from 'react';
import { loadProtocol } from '../../../protocols/index.ts';
import { pageSession } from '../../../session/store.ts';
import { InputError } from '../../../text/input-error.ts';
import { useAsyncAction } from '../../common/use-async.ts';

const loadCounterexample = async (rule: string, signal: AbortSignal) => {
  const protocol = await loadProtocol(rule.split('/')[0] ?? '');
  const found = protocol?.ruleScenarios?.().find((each) => each.rule === rule);
  if (protocol === null || found === undefined)
    throw new InputError(`There is no counterexample for “${rule}”. Choose one under Rules.`);
  const { loadRunsWithAndWithoutRule } = await import('../../run/rules/load-show-why.ts');
  return loadRunsWithAndWithoutRule(protocol, found, signal);
};

/** Returns a function that opens a rule's counterexample over the page, and the reason if that failed. */
export const useOpenRuleCounterexample = (): readonly [
  show: (rule: string) => void,
  error: string | undefined,
] => {
  const { error, run } = useAsyncAction();
  const show = useCallback(
    (rule: string): void =>
      run(
        (signal) => loadCounterexample(rule, signal),
        (comparison) => {
          pageSession.closeDialog();
          pageSession.compare(comparison);
        },
      ),
    [run],
  );
  return [show, error];
};
