import type { WireMessage } from '../../sim/machine/effect.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

/** Names a message in a sentence, which has room for fields that its label on the stage leaves out. */
export const nameMessage = (
  { describeMessage }: Pick<Protocol, 'describeMessage'>,
  message: WireMessage,
): string => {
  const { label, sentenceLabel = label } = describeMessage(message);
  return sentenceLabel;
};
