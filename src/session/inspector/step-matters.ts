import { changedVariables, type VariableReader } from '../../narration/variables.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { describeQuorumProgress } from './describe-step.ts';
import { findRecentStep, type StepPredicate } from './find-step.ts';
import { changesState, isNotableEffect, receivesNonRoutineMessage } from './notable-steps.ts';

/** The time within which a server's second step with the same input counts as a repetition. */
const REPETITION_MICROS = seconds(3);

const acts = (protocol: Protocol, { effects }: EventRecord): boolean =>
  effects.some((effect) => isNotableEffect(protocol, effect));

const sentencesOf = ({ effects }: EventRecord): string =>
  effects.map((effect) => (effect.kind === 'note' ? effect.text : '')).join('');

const inputOf = (protocol: Protocol, record: EventRecord): string =>
  record.kind === 'deliver' ? protocol.describeMessage(record.message.message).label : record.kind;

/** Returns true if the server recently acted on the same input as `step`, in an earlier step that passes `matches`. */
const hasActedOn = (run: Run, step: EventRecord, matches: StepPredicate = () => true): boolean => {
  const { protocol } = run;
  const input = inputOf(protocol, step);
  const isTooEarly: StepPredicate = ({ atMicros, kind, node }) =>
    atMicros < step.atMicros - REPETITION_MICROS || (node === step.node && kind === 'start');
  const isSame: StepPredicate = (each) =>
    each.node === step.node &&
    each.operation === step.operation &&
    acts(protocol, each) &&
    inputOf(protocol, each) === input &&
    matches(each);
  const found = findRecentStep(run, (each) => isTooEarly(each) || isSame(each), step.index);
  return found !== null && !isTooEarly(found);
};

/**
 * Returns a test for the steps that are worth showing. It rejects retransmissions, repeated answers, acknowledgements
 * with no effect, and replies that arrive after the decision.
 */
export const significantStepPredicateIn =
  (run: Run, reader: VariableReader): StepPredicate =>
  (step) => {
    const { protocol } = run;
    const { after, before, effects, kind, node } = step;
    if (!isServerId(node ?? '') || (kind !== 'deliver' && kind !== 'timer')) return true;
    if (
      effects.some((effect) => effect.kind === 'reply') ||
      describeQuorumProgress(protocol, step).length > 0
    )
      return true;
    const isMove = changesState(reader, step);
    if (isMove || changedVariables(reader, before, after).length > 0) {
      if (acts(protocol, step)) return true;
      // Without notes, as in a user's protocol, a changed variable is all that a step has to show.
      const isTold = isMove || !reader.isDeclared || receivesNonRoutineMessage(protocol, step);
      return isTold && (kind === 'timer' || !hasActedOn(run, step));
    }
    const sentences = sentencesOf(step);
    const isNews = kind === 'timer' ? sentences !== '' : acts(protocol, step);
    return isNews && !hasActedOn(run, step, (each) => sentencesOf(each) === sentences);
  };

/** Explains a delivery that had no visible effect, such as a reply after the quorum. Empty for any other step. */
export const explainIdleStep = (run: Run, reader: VariableReader, step: EventRecord): string => {
  const { after, before, effects, node } = step;
  const isIdle =
    step.kind === 'deliver' &&
    !effects.some(({ kind }) => kind === 'send' || kind === 'reply') &&
    !changesState(reader, step) &&
    changedVariables(reader, before, after).length === 0;
  if (!isIdle) return '';
  return hasActedOn(run, step)
    ? `${node} has already acted on an earlier “${inputOf(run.protocol, step)}”. This one changes none of its variables.`
    : `This message changes none of ${node}’s variables.`;
};
