import { wordsOf } from '../../kit/presentation/words.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { nameMessage } from '../text/message-name.ts';

/**
 * The phrases that introduce the two sides of a contrast: the step that was taken, and the step that the original
 * algorithm would have taken.
 */
export interface StepContrastLabels {
  readonly taken: string;
  readonly original: string;
}

export const RULE_CONTRAST_LABELS: StepContrastLabels = {
  taken: 'Without the rule',
  original: 'With the rule',
};
export const CHANGE_CONTRAST_LABELS: StepContrastLabels = {
  taken: 'With your change',
  original: 'In the paper’s algorithm',
};

/** Says what prompts a server's step, without the server's name: `receives “vote” from n2`. */
export const describeStepTrigger = (protocol: Protocol, record: EventRecord): string => {
  if (record.kind === 'deliver')
    return `receives “${nameMessage(protocol, record.message.message)}” from ${record.message.from}`;
  if (record.kind === 'timer') {
    if (record.isInput) return `handles the event “${record.timer}”`;
    const timer = wordsOf(record.timer);
    return /timeout$/i.test(record.timer) ? `reaches its ${timer}` : `handles its ${timer} timer`;
  }
  if (record.kind === 'start') return record.incarnation > 0 ? 'restarts' : 'starts';
  return 'takes this step';
};
