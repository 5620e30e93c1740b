import type { EmittedNote, StateChart } from '../../../kit/internal.ts';
import { createEntryChart } from '../../families/agreement/entry-chart.ts';
import { type Server, slotOutOf } from '../algorithm/server.ts';

const slot = createEntryChart<Server>({
  title: 'Slot',
  states: ['empty', 'accepted', 'chosen'],
  stores: ['ACCEPT, no higher promise', 'accept', 'propose', 'propose-reported', 'fill-hole'],
  commits: ['a quorum accepted one ballot', 'choose', 'learn'],
  subject: ({ data }: EmittedNote<Server, { slot?: number }>) => data.slot?.toString() ?? null,
  formatSubject: (number) => `slot ${number}`,
  read(server, subject) {
    const number = Number(subject);
    if (number < slotOutOf(server) || server.decisions.has(number)) return 'chosen';
    return server.accepted.has(number) ? 'accepted' : 'empty';
  },
});

/** A server's knowledge of one slot. */
export const charts: readonly StateChart<Server>[] = [slot];
