import { type NamedField, nameFields } from '../../kit/algorithm/fields.ts';
import { executionOf, handlerOf } from '../../kit/algorithm/follow.ts';
import type { Block, Line, Listing } from '../../kit/algorithm/listing.ts';
import { wordsOf } from '../../kit/presentation/words.ts';
import { type Foresight, foreseeMessage } from '../../narration/text.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { listingFor } from '../algorithm/find-line.ts';
import { predictionsAt } from '../story/predictions.ts';
import { storyPositionOf } from '../story/story-state.ts';
import { formatField } from './format-field.ts';

/** The content of a message's card. */
export interface MessageExplanation {
  /** `gloss` spells out a name that is only a letter. */
  readonly fields: readonly {
    readonly name: string;
    readonly gloss: string;
    readonly text: string;
  }[];
  readonly reaction: string;
  /** The heading of the block that handles it. */
  readonly handler: Line | undefined;
}

const handlerNow = (
  { protocol, scenario, world }: Run,
  listing: Listing,
  { message, to }: MessageInFlight,
): Block | undefined =>
  isServerId(to)
    ? handlerOf(
        listingFor(listing, protocol, scenario),
        message,
        world.nodeIds.includes(to) ? world.node(to).state.value : null,
      )
    : undefined;

/** Lists a message's fields under the names that the listing gives them. */
export const fieldsOfMessage = (
  run: Run,
  listing: Listing,
  sent: MessageInFlight,
): readonly NamedField[] => nameFields(sent.message, handlerNow(run, listing, sent));

/** Whether a story asks for a prediction before the message's fate is seen. */
const spoilsQuestion = (run: Run, { record }: Foresight): boolean => {
  const position = storyPositionOf(run);
  if (position === null) return false;
  const endMicros = record?.atMicros ?? Number.POSITIVE_INFINITY;
  return (
    predictionsAt(position, {}).asked !== null ||
    position.stops.some(
      ({ ask, atMicros }) => ask !== null && run.nowMicros <= atMicros && atMicros <= endMicros,
    )
  );
};

/** Explains a message in flight: its fields, what its receiver will do in this run, and where the listing handles it. */
export const explainMessage = (
  run: Run,
  listing: Listing,
  sent: MessageInFlight,
): MessageExplanation => {
  const foresight = foreseeMessage(run, messageIdOf(sent));
  const isSecret = spoilsQuestion(run, foresight);
  const step =
    !isSecret && foresight.record
      ? executionOf(listingFor(listing, run.protocol, run.scenario), foresight.record)
      : null;
  const handler = step?.blocks[0] ?? handlerNow(run, listing, sent);
  return {
    fields: nameFields(sent.message, handler).map(({ name, source, value }) => ({
      name,
      gloss: /^.′?$/.test(name) && name !== source ? wordsOf(source) : '',
      text: formatField(source, value),
    })),
    reaction: isSecret ? 'The story asks for your prediction first.' : foresight.text,
    handler: handler?.heading,
  };
};
