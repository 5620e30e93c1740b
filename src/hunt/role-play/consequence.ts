import { isServerId } from '../../sim/data/identifiers.ts';
import { type Micros, milliseconds } from '../../sim/data/time.ts';
import type { Decision, DecisionOption } from '../../sim/protocol/role-play.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { type ChoiceConsequence, isCorrect, judgeChoice, RESULT_KINDS } from './judge.ts';
import { type ConsequenceChainEvent, findCues, listKeyEvents } from './key-events.ts';
import { followAlgorithm, listVariants, type RolePlayQuestion, takeOption } from './question.ts';
import { markOwnServer } from './second-person.ts';

/** What comes of an option. */
export interface Consequence extends Omit<ChoiceConsequence, 'kind'> {
  /** An `allowed` option is not the handler's, but the paper leaves the choice to the server. */
  readonly kind: ChoiceConsequence['kind'] | 'correct' | 'allowed';
  /** How the choice led to the result. It is empty for the correct one, whose `text` is the reason. */
  readonly feedback: string;
  /** The run that shows it, which includes the choice. */
  readonly scenario: Scenario;
  readonly stepIndex: number;
  readonly stepMicros: Micros;
  readonly events: readonly ConsequenceChainEvent[];
  /** Whether the account ends at a client. */
  readonly reachesClient: boolean;
}

/** The time in which a correct step's messages get under way. */
const DEPARTURE_MICROS = milliseconds(5);

const locate = ({ run, step }: RolePlayQuestion) => ({
  scenario: run.scenario,
  stepIndex: step.index,
  stepMicros: step.atMicros,
});

/** Returns the verdict on an option. A free choice excuses a cost, but never a harm. */
const verdictOf = (
  { isFreeChoice }: Decision,
  { heading, kind, text }: ChoiceConsequence,
): Pick<Consequence, 'heading' | 'kind' | 'text'> => {
  if (isFreeChoice && kind === 'cost') return { kind: 'allowed', heading: 'Also correct', text };
  // The heading already names a stale read.
  return { kind, heading, text: text.replace('. This is a stale read', '') };
};

/** Carries out an option. Unless it is correct, it meets the worst of the runs that its server cannot tell apart. */
export const carryOut = (question: RolePlayQuestion, option: DecisionOption): Consequence => {
  if (isCorrect(question, option)) {
    const correct = followAlgorithm(question);
    return {
      ...locate(correct),
      kind: 'correct',
      heading: 'Correct',
      text: question.decision.reason,
      feedback: '',
      reachesClient: false,
      endMicros: question.step.atMicros + DEPARTURE_MICROS,
      events: listKeyEvents(correct, option, question.step.atMicros),
    };
  }
  const rankOf = ({ kind, property }: ChoiceConsequence): number =>
    property && property === option.shows ? -1 : RESULT_KINDS.indexOf(kind);
  const { chosen, result } = listVariants(question)
    .map((variant) => {
      const chosen = { ...variant, ...takeOption(variant, option) };
      return { chosen, result: judgeChoice(variant, chosen, option) };
    })
    .reduce((worst, each) => (rankOf(each.result) < rankOf(worst.result) ? each : worst));
  const verdict = verdictOf(question.decision, result);
  const lastCued = findCues(chosen, option).at(-1)?.record;
  const endMicros = Math.max(result.endMicros, lastCued?.atMicros ?? 0);
  return {
    ...locate(chosen),
    ...result,
    ...verdict,
    text: markOwnServer(verdict.text, question.decision.at[0]),
    feedback: option.feedback ?? '',
    endMicros,
    events: listKeyEvents(chosen, option, endMicros),
    reachesClient: lastCued !== undefined && !isServerId(lastCued.node ?? ''),
  };
};
