import {
  defineNotes,
  formatTruncatedList,
  type NodeId,
  operationText,
  type RequestMessage,
} from '../../../kit/internal.ts';
import { formatWrite } from '../../families/causal/store.ts';
import { formatVector, type Vector } from '../../families/causal/vectors.ts';
import type { Node, Types, Write } from '../algorithm/state.ts';

/** A request that fails the check for one guarantee. */
export interface Behind {
  readonly message: RequestMessage;
  readonly rule: Types['rule'];
  readonly name: string;
  readonly vector: Vector;
  readonly needed: Vector;
}
export interface Read {
  readonly client: NodeId;
  readonly key: string;
  readonly value: string | undefined;
  readonly read: Vector;
}
export interface Accepted {
  readonly write: Write;
  readonly vector: Vector;
}
export interface Received {
  readonly writes: readonly Write[];
  readonly from: NodeId;
  readonly vector: Vector;
}

const failedCheck = {
  values: ({ needed, vector }: Behind) =>
    `${formatVector(vector)} does not dominate ${formatVector(needed)}`,
};

const newVector = ({ vector }: { vector: Vector }): string => `vector = ${formatVector(vector)}`;

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  'fails-ryw': failedCheck,
  'fails-mr': failedCheck,
  'fails-wfr': failedCheck,
  'fails-mw': failedCheck,
  read: {
    section: '§5',
    text: ({ client, key, value }: Read) =>
      `returns ${value === undefined ? `no value for ${key}` : `${key}=${value}`} to ${client}`,
    values: ({ read }: Read) => `readVector = ${formatVector(read)}`,
  },
  accept: {
    section: '§5',
    important: true,
    text: ({ vector, write }: Accepted) =>
      `accepts ${formatWrite(write)}, so its vector is now ${formatVector(vector)}`,
    values: newVector,
  },
  'send-writes': {
    values: ({ theirs, vector }: { theirs: Vector; vector: Vector }) =>
      `vector = ${formatVector(vector)}, V = ${formatVector(theirs)}`,
  },
  synchronised: {
    section: '§4',
    text: ({ from, writes }: Received) =>
      `receives ${formatTruncatedList(writes.map(formatWrite), 3)} from ${from}`,
    values: newVector,
  },
  'caught-up': {
    outcome: 'recovered',
    label: ({ replica }: { replica: NodeId }) => `${replica} caught up`,
    text: ({ client }: { client: NodeId }) =>
      `has caught up with the session of ${client} and serves its request`,
    values: newVector,
  },
});

/** Emits the note `behind`, whose rule depends on the check and whose outcome depends on `whenBehind`. */
export const noteBehind = (node: Node, behind: Behind): void => {
  const refuses = node.parameters.whenBehind === 'refuse';
  defineNotes({
    behind: {
      rule: behind.rule,
      outcome: refuses ? 'refused' : 'blocked',
      label: ({ message }: Behind) =>
        refuses ? `refuses ${message.request.client}` : `${message.request.client} waits`,
      text: ({ message, name, needed, vector }: Behind) =>
        `${refuses ? 'refuses' : 'delays'} ${operationText(message.operation)} to enforce ${name}: it has ${formatVector(vector)}, but the session needs ${formatVector(needed)}`,
      callout: ({ needed }: Behind) => `Session needs ${formatVector(needed)}`,
    },
  })(node, 'behind', behind);
};
