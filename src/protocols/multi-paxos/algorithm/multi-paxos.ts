import { compileNode, defineHandlerNode, keyValueOperations } from '../../../kit/internal.ts';
import { outwaitForgottenLease } from './lease.ts';
import { multiPaxosMachine } from './machine.ts';
import { initialState, type MultiPaxos } from './server.ts';

/** The node that runs the chart in `machine.ts`, with its variables and its disk. */
export const multiPaxosNode = defineHandlerNode(
  compileNode<MultiPaxos>(multiPaxosMachine, {
    updates: 'immutable',
    id: 'multi-paxos',
    initialState,
    serves: [...keyValueOperations, 'administer'],
    durable: {
      ballot: 'multi-paxos/remember-on-disk',
      accepted: 'multi-paxos/remember-on-disk',
      log: 'along',
      decisions: 'along',
    },
    start: outwaitForgottenLease,
  }),
);
