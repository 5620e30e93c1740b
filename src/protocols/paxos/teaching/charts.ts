import { createMachine } from 'xstate';
import type { ChartEvent, EmittedNote, StateChart } from '../../../kit/internal.ts';
import type { PaxosNode } from '../algorithm/state.ts';

type Event = ChartEvent<PaxosNode, { readonly number: number }>;
type Guard = (input: { readonly event: Event }) => boolean;

const isHigher: Guard = ({ event }) => event.data.number > Number(event.subject);
const isThis: Guard = ({ event }) => event.data.number === Number(event.subject);
/** A proposer's own acceptor answers within the proposer's step, unless it has promised a higher ballot. */
const isOwnAccepted: Guard = ({ event }) =>
  isThis({ event }) && event.server.promised === event.data.number;

const promise = {
  guard: 'isThis',
  target: 'promised',
  description: 'PREPARE, no higher promise',
} as const;
const accept = {
  guard: 'isThis',
  target: 'accepted',
  description: 'ACCEPT, no higher promise',
} as const;
const acceptOwn = { ...accept, guard: 'isOwnAccepted' } as const;
const higher = {
  guard: 'isHigher',
  target: 'superseded',
  description: 'higher ballot',
} as const;
const broken = { description: 'breaks its promise', meta: { isRare: true } } as const;
const phase2 = {
  accept: [accept, higher],
  'propose-own-value': [acceptOwn, higher],
  'adopt-value': [acceptOwn, higher],
} as const;

const ballot: StateChart<PaxosNode> = {
  title: 'Acceptors',
  machine: createMachine(
    {
      id: 'acceptor',
      types: { events: {} as Event },
      initial: 'initial',
      states: {
        initial: {
          on: { promise: [promise, higher], 'pick-ballot': [promise, higher], ...phase2 },
        },
        promised: { on: { promise: higher, 'pick-ballot': higher, ...phase2 } },
        accepted: {},
        // Only an acceptor that breaks its promise leaves this state.
        superseded: {
          on: {
            accept: { ...accept, ...broken },
            'propose-own-value': { ...acceptOwn, ...broken },
            'adopt-value': { ...acceptOwn, ...broken },
            promise: { ...promise, ...broken },
            'pick-ballot': { ...promise, ...broken },
          },
        },
      },
    },
    { guards: { isHigher, isThis, isOwnAccepted } },
  ),
  subject: ({ data }: EmittedNote<PaxosNode, Event['data']>) => String(data.number),
  concerns: () => true,
  formatSubject: (number) => `ballot ${number}`,
  read({ acceptors, answers, promised, self }, subject) {
    const number = Number(subject);
    if (!acceptors.includes(self.id)) return null;
    if (answers.some((each) => each.number === number && each.value !== null)) return 'accepted';
    if (promised === number) return 'promised';
    if (promised > number) return 'superseded';
    // An acceptor that breaks its promises can have gone back to a lower ballot.
    const hasPromised = answers.some((each) => each.number === number);
    if (answers.some((each) => each.number > number))
      return hasPromised ? ['superseded', 'promised'] : 'superseded';
    return hasPromised ? 'promised' : 'initial';
  },
};

/** An acceptor's part in one ballot. */
export const charts: readonly StateChart<PaxosNode>[] = [ballot];
