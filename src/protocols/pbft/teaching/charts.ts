import { createMachine } from 'xstate';
import type { ChartEvent, EmittedNote, StateChart } from '../../../kit/internal.ts';
import type { PbftNode } from '../algorithm/replica.ts';
import { phaseAt } from './request-state.ts';

type Numbered = { readonly number?: number };

const rare = { meta: { isRare: true } };
const accepts = { target: 'pre-prepared', description: 'first valid PRE-PREPARE' };
const inherits = { ...accepts, guard: 'isInLog' };
const reassigned = {
  target: 'pre-prepared',
  guard: 'isReassigned',
  description: 'a new view assigns it again',
  ...rare,
};
const restarts = {
  'new-view': reassigned,
  'enter-view': reassigned,
  'pre-prepare': reassigned,
  prepare: reassigned,
};
const prepared = { target: 'prepared', description: '2f matching PREPAREs from backups' };
const committed = { target: 'committed', description: '2f + 1 matching COMMITs' };
const commits = { ...committed, guard: 'isWaiting' };
const executed = { target: 'executed', description: 'earlier ones executed' };
const onExecution = <Transition>(transition: Transition) => ({
  'execute-write': transition,
  'execute-without-write': transition,
});
const copies = { target: 'executed', description: 'state transfer', ...rare };
const transfers = {
  'execute-reported': copies,
  'state-taken-over': copies,
  'rebuild-checkpoint': copies,
};

const request: StateChart<PbftNode> = {
  title: 'Request',
  machine: createMachine(
    {
      id: 'request',
      types: { events: {} as ChartEvent<PbftNode> },
      initial: 'initial',
      states: {
        initial: {
          on: {
            'pre-prepare': accepts,
            prepare: accepts,
            'new-view': inherits,
            'enter-view': inherits,
            prepared: [
              { ...commits, ...rare },
              { ...prepared, ...rare },
            ],
            ...transfers,
          },
        },
        'pre-prepared': { on: { prepared: [{ ...commits, ...rare }, prepared], ...transfers } },
        prepared: {
          on: {
            'count-commit': commits,
            prepared: commits,
            ...onExecution(committed),
            ...restarts,
            ...transfers,
          },
        },
        committed: {
          on: { ...onExecution(executed), ...restarts, ...transfers },
          // A request whose turn has come commits and executes in one step.
          always: { ...executed, guard: 'isExecuted' },
        },
        executed: {},
      },
    },
    {
      guards: {
        isInLog: ({ event }) => event.server.log.has(Number(event.subject)),
        isWaiting: ({ event: { server, subject } }) =>
          phaseAt(server, Number(subject)) === 'committed',
        isExecuted: ({ event }) => phaseAt(event.server, Number(event.subject)) === 'executed',
        isReassigned: ({ event }) =>
          phaseAt(event.server, Number(event.subject)) === 'pre-prepared',
      },
    },
  ),
  subject: ({ data }: EmittedNote<PbftNode, Numbered>) => data.number?.toString() ?? null,
  concerns: ({ data: { number }, id }: EmittedNote<PbftNode, Numbered>, subject) =>
    number === undefined ||
    (id in transfers ? number >= Number(subject) : number === Number(subject)),
  formatSubject: (number) => `sequence number ${number}`,
  read(server, subject) {
    const { inherited, mode, view } = server;
    const number = Number(subject);
    if (mode === 'two-faced') return null;
    const phase = phaseAt(server, number);
    if (phase === 'executed') return phase;
    // A new view's checkpoint truncates the log before its state arrives.
    if (number <= inherited.number) return ['initial', 'pre-prepared', 'prepared', 'committed'];
    if (phase === 'nothing') return 'initial';
    // A view change discards the COMMITs, but the request stays committed.
    return phase === 'prepared' && view > 0 ? [phase, 'committed'] : phase;
  },
};

const enters = { target: 'normal', description: 'NEW-VIEW with 2f + 1 VIEW-CHANGEs' };
const suspects = { target: 'view change', description: 'timeout, or f + 1 VIEW-CHANGEs' };

const views: StateChart<PbftNode> = {
  title: 'View',
  machine: createMachine({
    id: 'view',
    initial: 'normal',
    states: {
      normal: { on: { 'request-overdue': suspects, 'join-view-change': suspects } },
      'view change': { on: { 'new-view': enters, 'enter-view': enters } },
    },
  }),
  read({ entered, mode, view }) {
    if (mode === 'two-faced') return null;
    return entered === view ? 'normal' : 'view change';
  },
};

/** A replica's progress with one sequence number, and its view changes. */
export const charts: readonly StateChart<PbftNode>[] = [request, views];
