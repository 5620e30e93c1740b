import { isSameValue } from '../../sim/data/same-value.ts';
import type { ReplyMessage } from '../../sim/machine/wire.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';

/**
 * Returns the step that asked to send a message. A message that waited for the disk leaves in a `diskDone` event,
 * which can release the messages of several steps. If two of those steps sent an equal acknowledgement to n1, the
 * second message belongs to the second step.
 */
export const sendingStepOf = ({ records }: Run, sent: MessageInFlight): EventRecord | undefined => {
  const record = records.at(sent.cause);
  if (record?.kind !== 'diskDone') return record;
  const isAlike = ({ message, to }: Pick<MessageInFlight, 'message' | 'to'>): boolean =>
    to === sent.to && isSameValue(message, sent.message);
  const steps = [...records.between(Math.max(0, record.cause), record.index)].filter(
    ({ effects, kind, node }) =>
      node === sent.from &&
      kind !== 'diskDone' &&
      effects.some((effect) =>
        effect.kind === 'reply'
          ? isAlike({
              to: effect.request.client,
              message: {
                type: 'reply',
                request: effect.request,
                outcome: effect.outcome,
              } as ReplyMessage,
            })
          : effect.kind === 'send' && isAlike(effect),
      ),
  );
  const earlier = record.sent.filter(
    (other) => other.copy === 0 && other.sequence < sent.sequence && isAlike(other),
  );
  return steps[earlier.length];
};
