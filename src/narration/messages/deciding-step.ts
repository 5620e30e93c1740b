import { formatList } from '../../kit/presentation/words.ts';
import { blanksOf } from '../../sim/changes/blank.ts';
import type { DecidingStep } from '../../sim/changes/deciding-step.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import { type NarrationStop, UNMARKED_STOP_DEFAULTS } from '../model/stop.ts';
import { messagesDeliveredBy } from '../model/subjects.ts';
import { CHANGE_CONTRAST_LABELS, describeStepTrigger } from './step-words.ts';

const MAX_FIELDS = 2;
/**
 * Matches a single word, or a tuple in brackets. A longer value, such as a list, would be hard to tell from the
 * sentence around it.
 */
const SIMPLE_VALUE = /^(\S+|\([^()]+\))$/;

/** Lists how a step has changed the simple fields in its server's panel, as `<name> from <old> to <new>`. */
const listFieldChanges = (
  protocol: Protocol,
  { after, before, kind }: EventRecord,
): readonly string[] => {
  if (before === null || after === null || kind === 'start') return [];
  const { fields } = nodeDescriptionOf(protocol, before);
  return nodeDescriptionOf(protocol, after).fields.flatMap(({ name, value }) => {
    const old = fields.find((each) => each.name === name)?.value ?? value;
    const isSimple = [name, old, value].every((each) => SIMPLE_VALUE.test(each));
    return old !== value && isSimple ? `${name} from ${old} to ${value}` : [];
  });
};

/**
 * Describes a step from its event record alone, with the results of the changed and the original formula. Their inputs
 * are left to the pseudocode listing.
 */
const describeEffect = (
  protocol: Protocol,
  record: EventRecord,
  { blank, originalResult, result }: DecidingStep,
): string => {
  const title = blanksOf(protocol).find(({ id }) => id === blank)?.title ?? blank;
  const changes = listFieldChanges(protocol, record).slice(0, MAX_FIELDS);
  const effect = changes.length > 0 ? `changes ${formatList(changes)} when it ` : '';
  return `${record.node} ${effect}${describeStepTrigger(protocol, record)}. ${CHANGE_CONTRAST_LABELS.taken}, “${title}” is ${result}; the paper’s result is ${originalResult}.`;
};

/**
 * Returns a stop (a moment at which Next pauses) for a step in which a changed formula decides differently from the
 * paper's.
 */
export const describeDecidingStep = (
  protocol: Protocol,
  record: EventRecord,
  step: DecidingStep,
  text = describeEffect(protocol, record, step),
): NarrationStop<'outcome'> => {
  const node = record.node ?? '';
  return {
    ...UNMARKED_STOP_DEFAULTS,
    type: 'outcome',
    event: record.index,
    atMicros: record.atMicros,
    node: record.node,
    label: 'your change',
    beganAtMicros: record.atMicros,
    decidingEvent: record.index,
    text,
    subject: {
      nodes: [node],
      keys: [],
      messages: messagesDeliveredBy([record]),
      callout: { node, text: `Your formula: ${step.result}` },
    },
  };
};
