import { formatServers } from '../../kit/presentation/words.ts';
import { type EventDescriber, eventNarrationOf, linkGroupText } from '../../narration/text.ts';
import type { Narration } from '../../sim/protocol/descriptions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { type EventRecord, isKeyEvent } from '../../sim/run/record.ts';
import type { Records } from '../../sim/run/records.ts';

/** Whether to emphasise an event: it is a key event, or a client operation failed. */
export const isEventEmphasised = (
  { isLossFinal }: EventDescriber,
  record: EventRecord,
): boolean => {
  if (record.kind !== 'intervention') {
    return isKeyEvent(record, isLossFinal) || record.effects.some(isUnserved);
  }
  const { kind } = record.entry.intervention;
  return kind !== 'operation' && kind !== 'deliverNow';
};

const isUnserved = (effect: EventRecord['effects'][number]): boolean =>
  effect.kind === 'complete' && effect.outcome !== 'ok';

/** Narrates an event, or a group of simultaneous link changes, up to an event count. */
export const narrateEventOrLinkChanges = (
  protocol: Pick<Protocol, 'narrate' | 'describeMessage'>,
  records: Pick<Records, 'at' | 'between'>,
  moment: { readonly event: number; readonly lastEvent: number },
  eventCount: number,
): Narration | null => {
  const record = records.at(moment.event);
  if (record === undefined) return null;
  const told = eventNarrationOf(protocol, record);
  const last = Math.min(moment.lastEvent, eventCount - 1);
  if (told === null || last === moment.event) return told;
  const group = [...records.between(moment.event, last + 1)];
  // In a group of events, only those that destroy a server have a node.
  const destroyed = group.flatMap(({ node }) => node ?? []);
  if (destroyed.length > 0) return { ...told, text: `${formatServers(destroyed)} are destroyed` };
  const links = group.flatMap((each) => {
    if (each.kind !== 'intervention') return [];
    const { intervention } = each.entry;
    return intervention.kind === 'cut' || intervention.kind === 'mend' ? [intervention] : [];
  });
  return links[0] ? { ...told, text: linkGroupText(links[0].kind, links) } : told;
};
