import { createMachine } from 'xstate';
import type { EmittedNote, StateChart } from '../../../kit/internal.ts';
import { createEntryChart } from '../../families/agreement/entry-chart.ts';
import { type Server, slotOutOf } from '../algorithm/server.ts';

const yields = { target: 'follower', description: 'higher ballot' };
const ROLE_STATES = { following: 'follower', preparing: 'phase 1', leading: 'leader' } as const;

const leadership: StateChart<Server> = {
  title: 'Leadership',
  machine: createMachine({
    id: 'leadership',
    initial: 'follower',
    states: {
      follower: { on: { 'start-phase-1': { target: 'phase 1', description: 'times out' } } },
      'phase 1': {
        on: {
          'become-leader': { target: 'leader', description: 'quorum of promises' },
          'step-down': yields,
        },
      },
      leader: {
        on: {
          'step-down': yields,
          superseded: yields,
          'start-phase-1': {
            target: 'phase 1',
            description: 'retries at once',
            meta: { isRare: true },
          },
        },
      },
    },
  }),
  read: ({ role }) => ROLE_STATES[role],
};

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

/** A server's role, and what it knows about one slot. */
export const charts: readonly StateChart<Server>[] = [leadership, slot];
