import { operationText } from '../../sim/clients/operation.ts';
import { formatFields } from '../../sim/data/format-value.ts';
import { operationIdOf } from '../../sim/data/identifiers.ts';
import type { WireMessage } from '../../sim/machine/effect.ts';
import { unnamedDelayMillisOf } from '../../sim/machine/statechart.ts';
import { isReply, isRequest } from '../../sim/machine/wire.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { outcomeText } from '../presentation/words.ts';

/** Formats everything in a message except its type. */
const formatContent = (message: WireMessage): string => {
  if (isRequest(message))
    return `${operationIdOf(message.request)} ${operationText(message.operation)}`;
  if (isReply(message)) return `${operationIdOf(message.request)} ${outcomeText(message.outcome)}`;
  const { type: _type, ...fields } = message;
  return formatFields(fields);
};

/** Names an event as its handler does, as a clause: `n1 receives Vote from n2`. */
export const nameStep = (record: EventRecord): string => {
  const { node } = record;
  switch (record.kind) {
    case 'start':
      return `${node} ${record.incarnation === 0 ? 'starts' : 'restarts'}`;
    case 'deliver':
      return `${node} receives ${record.message.message.type} from ${record.message.from}`;
    case 'lost': {
      const { from, message, to } = record.message;
      return `${message.type} from ${from} to ${to} is lost`;
    }
    case 'timer': {
      if (record.isInput) return `${node} handles the event "${record.timer}"`;
      const delayMillis = unnamedDelayMillisOf(record.timer);
      return `${node} handles its timer ${delayMillis === null ? `"${record.timer}"` : `of ${delayMillis} ms`}`;
    }
    case 'diskDone':
      return `${node} completes a disk write`;
    case 'operation':
      return `${node} starts an operation`;
    case 'peersChanged':
      return `${node} learns of a membership change`;
    case 'intervention': {
      const { kind } = record.entry.intervention;
      return kind === 'kill' ? `${node} crashes` : `the script applies "${kind}"`;
    }
  }
};

/** Like `nameStep`, with a message's whole content: `n1 receives Vote from n2: term=3 granted=true`. */
export const describeStep = (record: EventRecord): string => {
  const content = 'message' in record ? formatContent(record.message.message) : '';
  return content === '' ? nameStep(record) : `${nameStep(record)}: ${content}`;
};
