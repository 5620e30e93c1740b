import type { WireMessage } from '../../sim/machine/effect.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

/**
 * Returns a message's name for use in a sentence. It may include fields that the shorter label on the stage leaves out.
 */
export const nameMessage = (
  { describeMessage }: Pick<Protocol, 'describeMessage'>,
  message: WireMessage,
): string => {
  const { label, sentenceLabel = label } = describeMessage(message);
  return sentenceLabel;
};
