import { formatList, wordsOf } from '../../kit/presentation/words.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import { listSentMessageLabels } from './reaction.ts';
import type { ChangedAndOriginalStep } from './shadow.ts';
import {
  CHANGE_CONTRAST_LABELS,
  describeStepTrigger,
  type StepContrastLabels,
} from './step-words.ts';

const MAX_FACTS = 2;
const MAX_VALUE_LENGTH = 40;

/** Lists the sentences of a step's notes, without the server's name. */
export const listNoteSentences = ({ effects }: EventRecord): readonly string[] =>
  effects.flatMap((effect) => (effect.kind === 'note' && effect.text) || []);

/** Lists a step's disk writes and the timers that it sets, as verb phrases: `write its state to disk`. */
export const listDiskWritesAndTimers = ({ effects }: EventRecord): readonly string[] =>
  effects.flatMap((effect) => {
    if (effect.kind === 'persist') return 'write its state to disk';
    return effect.kind === 'setTimer' ? `start its ${wordsOf(effect.timer)} timer` : [];
  });

const quoted = (text: string): string => (/^(\S+|\(.*\))$/.test(text) ? text : `“${text}”`);

/**
 * Lists the fields of the server's panel that the step taken and the original step leave with different values.
 * `isLoss` is true if the step taken forgets a value or lowers a number.
 */
export const listDifferingFields = (
  protocol: Protocol,
  { original, taken }: ChangedAndOriginalStep,
) => {
  const fieldsOf = (state: NodeState | null) =>
    state ? nodeDescriptionOf(protocol, state).fields : [];
  return fieldsOf(taken.after).flatMap(({ name, value }) => {
    const [old, other] = [taken.kind === 'start' ? null : taken.before, original.after].map(
      (state) => fieldsOf(state).find((each) => each.name === name)?.value,
    );
    if (!value || !other || value === other) return [];
    if (Math.max(value.length, other.length) > MAX_VALUE_LENGTH) return [];
    const [field, is, was] = [name, value, old ?? other].map(quoted);
    const isForgotten = value === 'none' && (old ?? other) === other;
    const change = old ? `changes ${field} from ${was} to ${is}` : `sets ${field} to ${is}`;
    const effect = old === value ? `leaves ${field} at ${is}` : change;
    return {
      taken: isForgotten ? `forgets that ${field} was ${was}` : effect,
      original: `${field} ${old === other ? 'stays' : 'is'} ${quoted(other)}`,
      isLoss: field === name && (isForgotten || Number(value) < Number(old)),
    };
  });
};

/**
 * Describes what a server does in a step, and what the original algorithm would do instead. Returns null if the
 * difference cannot be put into words.
 */
export const describeDifferenceFromOriginal = (
  protocol: Protocol,
  pair: ChangedAndOriginalStep,
  sides: StepContrastLabels,
): string | null => {
  const { original, taken } = pair;
  const subtract = (list: (record: EventRecord) => readonly string[]) => {
    const [one, other] = [list(taken), list(original)];
    return {
      own: [...new Set(one)].filter((each) => !other.includes(each)).slice(0, MAX_FACTS),
      missing: other.find((each) => !one.includes(each)),
    };
  };
  const notes = subtract(listNoteSentences);
  const sends = subtract((record) => listSentMessageLabels(protocol, record));
  const fields = listDifferingFields(protocol, pair);
  // Mention damaged variables only for a changed formula, which can damage a variable that no note mentions. For a rule
  // that is off, the protocol's notes already say what matters.
  const losses = fields
    .filter(({ isLoss }) => isLoss && sides === CHANGE_CONTRAST_LABELS)
    .map((each) => each.taken);
  const missing = notes.missing ?? (sends.missing && `sends ${sends.missing}`);
  const lead = `${sides.taken}, ${taken.node}`;
  const contrast = ` ${sides.original}, it ${missing ?? 'would not do that here'}.`;
  if (notes.own.length > 0)
    return `${lead} ${[...notes.own, ...losses.slice(0, 1)].join('. It ')}.${contrast}`;
  const occasion = listNoteSentences(taken)[0] ?? describeStepTrigger(protocol, taken);
  if (sends.own.length > 0)
    return `${lead} ${formatList([...losses.slice(0, 1), `sends ${sends.own.join(', and ')}`])} when it ${occasion}.${contrast}`;
  if (fields.length > 0 && missing === undefined) {
    const [own, other] = (['taken', 'original'] as const).map((side) =>
      formatList(fields.slice(0, MAX_FACTS).map((each) => each[side])),
    );
    return `${lead} ${own} when it ${occasion}. ${sides.original}, ${other}.`;
  }
  if (notes.missing)
    return `${lead} ${losses[0] ?? 'omits a step'} when it ${occasion}.${contrast}`;
  const skipped = sends.missing
    ? `send ${sends.missing}`
    : subtract(listDiskWritesAndTimers).missing;
  return skipped ? `${lead} does not ${skipped} when it ${occasion}.` : null;
};
