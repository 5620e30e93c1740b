import { type NamedField, nameFields } from '../../kit/algorithm/fields.ts';
import { executionOf, handlerOf } from '../../kit/algorithm/follow.ts';
import type { Listing, PseudocodeBlock, PseudocodeLine } from '../../kit/algorithm/listing.ts';
import { wordsOf } from '../../kit/presentation/words.ts';
import { type PredictedMessageOutcome, predictMessageOutcome } from '../../narration/text.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { listingFor } from '../algorithm/find-line.ts';
import { visibleQuestionsAt } from '../story/predictions.ts';
import { storyPositionOf } from '../story/story-state.ts';
import { formatMessageField } from './format-field.ts';

/** A field on a message's card. */
export interface MessageCardField extends NamedField {
  /** The field's full name if `name` is only a letter, and otherwise empty. */
  readonly gloss: string;
  readonly text: string;
  /** True if the field is hidden until the user expands the card. */
  readonly isFolded: boolean;
}

/** The content of a message's card. */
export interface MessageExplanation {
  readonly fields: readonly MessageCardField[];
  readonly reaction: string;
  /** The heading of the pseudocode block that handles the message. */
  readonly handler: PseudocodeLine | undefined;
}

const handlerNow = (
  { protocol, scenario, world }: Run,
  listing: Listing,
  { message, to }: MessageInFlight,
): PseudocodeBlock | undefined =>
  isServerId(to)
    ? handlerOf(
        listingFor(listing, protocol, scenario),
        message,
        world.nodeIds.includes(to) ? world.node(to).state.value : null,
      )
    : undefined;

/** Lists a message's fields under the names that the pseudocode gives them. */
export const fieldsOfMessage = (
  run: Run,
  listing: Listing,
  sent: MessageInFlight,
): readonly NamedField[] => nameFields(sent.message, handlerNow(run, listing, sent));

const MAX_UNNAMED_LENGTH = 24;

const namesIn = (code: string): readonly string[] => code.match(/[\p{L}\d_′]+/gu) ?? [];

/**
 * Orders a message's fields like its handler's parameters, and collapses the other fields. If the handler's heading
 * does not list its parameters, the short fields are shown instead.
 */
const arrangeFields = (
  { message }: MessageInFlight,
  handler: PseudocodeBlock | undefined,
): readonly MessageCardField[] => {
  const fields = nameFields(message, handler);
  const heading = handler?.heading.text ?? '';
  const signatures = (heading.match(/\([^)]+\)/g) ?? []).map(namesIn);
  const isSpelledOut = signatures.some((names) =>
    names.every((name) => fields.some((field) => field.name === name)),
  );
  const parameters = [...signatures.flat(), ...(handler?.fields ?? []).map(({ name }) => name)];
  const rankOf = ({ name }: NamedField): number => [...parameters, name].indexOf(name);
  return fields
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map(({ name, source, value }) => {
      const text = formatMessageField(source, value);
      return {
        name,
        source,
        value,
        gloss: /^.′?$/.test(name) && name !== source ? wordsOf(source) : '',
        text,
        isFolded: !parameters.includes(name) && (isSpelledOut || text.length > MAX_UNNAMED_LENGTH),
      };
    });
};

/** Lists a message's fields as its card does, without simulating ahead to find its handler. */
export const messageCardFieldsOf = (
  run: Run,
  listing: Listing,
  sent: MessageInFlight,
): readonly MessageCardField[] => arrangeFields(sent, handlerNow(run, listing, sent));

/**
 * Returns true if a story asks a question before the message arrives or is lost, so that describing its effect could
 * give away the answer.
 */
const spoilsQuestion = (run: Run, { record }: PredictedMessageOutcome): boolean => {
  const position = storyPositionOf(run);
  if (position === null) return false;
  const endMicros = record?.atMicros ?? Number.POSITIVE_INFINITY;
  return (
    visibleQuestionsAt(position, {}).asked !== null ||
    position.stops.some(
      ({ ask, atMicros }) => ask !== null && run.nowMicros <= atMicros && atMicros <= endMicros,
    )
  );
};

/**
 * Explains a message in flight: its fields, what its receiver will do with it in this run, and where the pseudocode
 * handles it.
 */
export const explainMessage = (
  run: Run,
  listing: Listing,
  sent: MessageInFlight,
): MessageExplanation => {
  const foresight = predictMessageOutcome(run, messageIdOf(sent));
  const isSecret = spoilsQuestion(run, foresight);
  const step =
    !isSecret && foresight.record
      ? executionOf(listingFor(listing, run.protocol, run.scenario), foresight.record)
      : null;
  const handler = step?.blocks[0] ?? handlerNow(run, listing, sent);
  return {
    fields: arrangeFields(sent, handler),
    reaction: isSecret ? 'The story asks for your prediction first.' : foresight.text,
    handler: handler?.heading,
  };
};
