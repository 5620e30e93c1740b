import { pageSession } from '../../../session/store.ts';
import type { Rule } from '../../../sim/protocol/paper.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { Button } from '../../../ui/Button.tsx';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { useAsyncAction } from '../../common/use-async.ts';

interface ShowWhyRuleMattersButtonProps {
  readonly protocol: Protocol;
  readonly rule: Rule;
  /** Called once the two runs are shown. */
  readonly onLeave?: (() => void) | undefined;
}

/**
 * The "Show why" button, which plays a story with and without a rule, up to the violation. Renders nothing if the rule
 * has no counterexample.
 */
export const ShowWhyRuleMattersButton = ({
  protocol,
  rule,
  onLeave,
}: ShowWhyRuleMattersButtonProps) => {
  const { error, run } = useAsyncAction();
  const counterexample = protocol.ruleScenarios?.().find((each) => each.rule === rule.id);
  if (counterexample === undefined) return null;
  const show = (): void =>
    run(
      async (signal) =>
        (await import('./load-show-why.ts')).loadRunsWithAndWithoutRule(
          protocol,
          counterexample,
          signal,
        ),
      (comparison) => {
        pageSession.compare(comparison);
        onLeave?.();
      },
    );
  return (
    <>
      <Button
        variant="link"
        tip="Play one story with and without the rule"
        aria-label={`Show why: ${rule.title}`}
        onClick={show}
      >
        Show why
      </Button>
      {error !== undefined && <ErrorMessage role="alert" text={error} />}
    </>
  );
};
