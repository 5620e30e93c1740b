import { formatDuration, formatList, toSentence } from '../../kit/presentation/words.ts';
import { describeEvent, describeIntervention } from '../../narration/text.ts';
import { isChosenStep } from '../../sim/changes/choice.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { DecisionOption } from '../../sim/protocol/role-play.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import type { QuestionVariant } from './question.ts';
import { toSecondPerson } from './second-person.ts';

/** One link in the chain from a choice to its result. */
export interface ConsequenceChainEvent {
  readonly kind: 'unseen' | 'step' | 'fault' | 'event';
  /** The index of its event, or -1 for what the server had not seen. */
  readonly index: number;
  readonly heading: string;
  readonly text: string;
}

interface Clause {
  readonly kind: ConsequenceChainEvent['kind'];
  readonly record: EventRecord;
  readonly text: string;
  readonly isReversal?: boolean;
}

/** Lists all faults and repairs, with one clause for each instant. */
const listFaults = (records: readonly EventRecord[], server: NodeId): readonly Clause[] => {
  const faults = records
    .filter((record) => record.kind === 'intervention')
    .filter(({ entry }) => !['operation', 'fireTimer'].includes(entry.intervention.kind));
  return faults.flatMap((record) => {
    const together = faults.filter(({ atMicros }) => atMicros === record.atMicros);
    const text = formatList(
      together.map(({ entry }) => toSecondPerson(describeIntervention(entry.intervention), server)),
    );
    return record === together[0] ? { kind: 'fault', record, text } : [];
  });
};

/** Returns the words for an event if it is the one that a cue names, and otherwise null. */
const describeCued = (run: Run, record: EventRecord, cue: string): string | null => {
  const [node, name] = cue.split(' ');
  if (record.node !== node) return null;
  if (name === 'again')
    return isChosenStep(run.scenario, record) ? `${node} makes the same choice again` : null;
  const effect = record.effects.find(
    (each) => (each.kind === 'note' ? each.id : each.kind) === name,
  );
  if (effect === undefined) return null;
  return `${node} ${(effect.kind === 'note' && effect.text) || describeEvent(run.protocol, record).text}`;
};

/** Finds the events that an option's cues name, each after the previous one, and words them as the run does. */
export const findCues = (
  { run, step }: QuestionVariant,
  { cues = [], reversedAt }: DecisionOption,
): readonly Clause[] => {
  const cued: Clause[] = [];
  for (const record of run.records.between(step.index + 1, run.eventCount)) {
    const cue = cues[cued.length];
    if (cue === undefined) break;
    const text = describeCued(run, record, cue);
    if (text !== null) cued.push({ kind: 'event', record, text, isReversal: cue === reversedAt });
  }
  if (cued.length < cues.length)
    throw new InvariantError(`The event "${cues[cued.length]}" does not happen after the choice.`);
  return cued;
};

/** Lists what the server could not see, its step, and every fault and cued event up to a time. */
export const listKeyEvents = (
  variant: QuestionVariant,
  option: DecisionOption,
  endMicros: Micros,
): readonly ConsequenceChainEvent[] => {
  const { decision, hasOtherPast, run, step, unseen } = variant;
  const { label } = option;
  const records = [...run.records.between(step.index + 1, run.events.countUntil(endMicros))];
  const [server] = decision.at;
  const isOneOfSeveral = hasOtherPast || (decision.against ?? []).length > 1;
  const heading = isOneOfSeveral ? 'In a run that looks the same to you' : 'Unknown to you';
  return [
    ...(unseen ? [{ kind: 'unseen' as const, index: -1, heading, text: unseen }] : []),
    {
      kind: 'step',
      index: step.index,
      heading: 'Your step',
      text: `You ${label.charAt(0).toLowerCase()}${label.slice(1)}.`,
    },
    ...[...listFaults(records, server), ...findCues(variant, option)]
      .sort((one, other) => one.record.index - other.record.index)
      .map(({ isReversal, kind, record: { atMicros, index }, text }) => ({
        kind,
        index,
        heading:
          atMicros === step.atMicros
            ? 'At once'
            : `After ${formatDuration(atMicros - step.atMicros)}`,
        text: toSentence(
          `${isReversal ? 'the algorithm takes over: ' : ''}${toSecondPerson(text, server)}`,
        ),
      })),
  ];
};
