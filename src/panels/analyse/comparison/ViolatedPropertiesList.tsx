import { useStore } from 'zustand';
import type { ComparisonPlayer } from '../../../session/comparison/player.ts';
import type { Run } from '../../../sim/run/run.ts';
import { useShownRun } from '../../common/use-shown-run.ts';
import { PropertyVerdictChip } from '../../inspect/verdicts/PropertyVerdictChip.tsx';
import {
  failedVerdicts,
  propertiesExpectedAtEnd,
  type ShownVerdict,
} from '../../inspect/verdicts/verdicts.ts';
import { useVerdictsOfRun } from './use-verdicts-of-run.ts';

interface ViolatedPropertiesListProps {
  readonly player: ComparisonPlayer;
  readonly side: number;
}

const Chips = ({ player, run, side }: ViolatedPropertiesListProps & { readonly run: Run }) => {
  const isMoving = useStore(player.store, (state) => state.isMoving);
  const verdicts = useVerdictsOfRun(run, run.nowMicros, isMoving);
  const goTo = ({ at }: ShownVerdict): void => {
    if (at !== null)
      player.jumpTo(player.steps.findIndex((step) => (step[side]?.atMicros ?? 0) >= at.micros));
  };
  return failedVerdicts(verdicts, propertiesExpectedAtEnd(run)).map((verdict) => (
    <PropertyVerdictChip key={verdict.id} verdict={verdict} onGo={goTo} />
  ));
};

/**
 * The properties that one run of a comparison has violated so far. Clicking a property jumps to the step of its
 * violation.
 */
export const ViolatedPropertiesList = (props: ViolatedPropertiesListProps) => {
  const run = useShownRun();
  return run && <Chips run={run} {...props} />;
};
