import { compileNode, defineHandlerNode } from '../../../kit/internal.ts';
import { zabOperations } from './clients.ts';
import { zabMachine } from './machine.ts';
import { initialState, type Zab } from './state.ts';

/** The node that runs the chart in `machine.ts`, with its variables and its disk. */
export const zabNode = defineHandlerNode(
  compileNode<Zab>(zabMachine, {
    id: 'zab',
    updates: 'immutable',
    initialState,
    serves: zabOperations,
    durable: {
      acceptedEpoch: 'always',
      promisedTo: 'always',
      currentEpoch: 'always',
      history: 'zab/log-before-ack',
    },
  }),
);
