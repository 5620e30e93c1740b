import { useStore } from 'zustand';
import type { ComparisonPlayer } from '../../../session/comparison/player.ts';
import type { Run } from '../../../sim/run/run.ts';
import { useShownRun } from '../../common/use-shown-run.ts';
import { VerdictChip } from '../../inspect/verdicts/VerdictChip.tsx';
import {
  expectedAtEnd,
  failedVerdicts,
  type ShownVerdict,
} from '../../inspect/verdicts/verdicts.ts';
import { useJudged } from './use-judged.ts';

interface ViolationsProps {
  readonly player: ComparisonPlayer;
  readonly side: number;
}

const Chips = ({ player, run, side }: ViolationsProps & { readonly run: Run }) => {
  const isMoving = useStore(player.store, (state) => state.isMoving);
  const verdicts = useJudged(run, run.nowMicros, isMoving);
  const goTo = ({ at }: ShownVerdict): void => {
    if (at !== null)
      player.jumpTo(player.steps.findIndex((step) => (step[side]?.atMicros ?? 0) >= at.micros));
  };
  return failedVerdicts(verdicts, expectedAtEnd(run)).map((verdict) => (
    <VerdictChip key={verdict.id} verdict={verdict} onGo={goTo} />
  ));
};

/**
 * The properties that one run of a comparison has violated so far. Clicking a property jumps to the step of its
 * violation.
 */
export const Violations = (props: ViolationsProps) => {
  const run = useShownRun();
  return run && <Chips run={run} {...props} />;
};
