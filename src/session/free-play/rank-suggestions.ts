import type { Safeguard } from '../../hunt/safeguards/safeguard.ts';
import type { SuggestedCrashToMove } from '../moments/state.ts';
import type { FreePlayNextStep } from './step.ts';

/**
 * What the main button offers at an ending:
 * - `step`: the run's own suggestion, such as a request or a repair;
 * - `finding`: to play the run without the rule that kept it safe;
 * - `crash`: to move the last crash to a worse moment;
 * - `wait`: nothing yet, because a search may still find one of those two, or a remedy.
 */
export type MainButtonSuggestion =
  | { readonly kind: 'step'; readonly step: FreePlayNextStep }
  | { readonly kind: 'finding'; readonly finding: Safeguard }
  | { readonly kind: 'crash'; readonly crash: SuggestedCrashToMove }
  | { readonly kind: 'wait'; readonly isForRemedy?: true };

/**
 * The facts from which an ending's suggestions are ranked. `finding` and `crash` exclude those that the user has
 * already tried.
 */
export interface SuggestionInputs {
  /** The step that the run itself suggests. */
  readonly step: FreePlayNextStep;
  readonly finding: Safeguard | null;
  /** True if `finding` is the rule that the experiment which has just ended needed. */
  readonly answersExperiment: boolean;
  readonly crash: SuggestedCrashToMove | null;
  /** Whether a server is down or a link is cut. */
  readonly hasFault: boolean;
  /**
   * True if a background search for a rule, or for a worse moment to crash, is under way and still worth waiting for.
   */
  readonly awaitsSearch: boolean;
}

const CONTINUING: readonly FreePlayNextStep['kind'][] = ['fault', 'advice', 'repair', 'reset'];

/** Returns true if a step replaces the open run, after which that run's other suggestions are lost. */
export const stepReplacesRun = (step: FreePlayNextStep): boolean =>
  'experiment' in step || 'address' in step;

/** Lists the main button's suggestions at an ending (the last stop after an action), the best first. */
export const rankSuggestions = (facts: SuggestionInputs): readonly MainButtonSuggestion[] => {
  const { answersExperiment, awaitsSearch, crash, finding, hasFault, step } = facts;
  const isUnfinished = CONTINUING.includes(step.kind) || (step.kind === 'request' && hasFault);
  const isUrgent = 'isUrgent' in step;
  const suggestions: readonly (MainButtonSuggestion | false | null)[] = [
    answersExperiment && finding && { kind: 'finding', finding },
    isUrgent && { kind: 'step', step },
    // Moving the crash ranks above the repair. In two-phase commit, for example, once the coordinator has restarted, no
    // timing of its crash ends as Blocked.
    crash && { kind: 'crash', crash },
    // The repair comes before the finding, which stays available. The user first sees Raft heal and lose nothing,
    // and then the same run without the rule.
    isUnfinished && !isUrgent && { kind: 'step', step },
    !answersExperiment && finding && { kind: 'finding', finding },
    stepReplacesRun(step) && awaitsSearch && { kind: 'wait' },
    !isUnfinished && { kind: 'step', step },
  ];
  return suggestions.flatMap((suggestion) => suggestion || []);
};
