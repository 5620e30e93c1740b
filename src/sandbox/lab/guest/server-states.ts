/* Holds each server's state between steps, so that the host sends only the fields that differ. */
import { IDENTITY } from '../step-cache.ts';
import { hide } from './json.ts';
import {
  decodeSlot,
  encodeSlot,
  lazyTraps,
  type Members,
  type Slot,
  UNREAD,
} from './lazy-fields.ts';
import type { Server } from './node.ts';
import type { StepRecord } from './step.ts';

/** The constant part of a request for a step. */
export interface StepHeader {
  readonly kind: 'step';
  readonly path: readonly string[];
  readonly node: Server;
  /** The names of the state's fields. */
  readonly names: readonly string[];
  /** Derived from `names` on first use: each name's index, and a state whose fields are all unread. */
  indices?: ReadonlyMap<string, number>;
  template?: Members;
}

/**
 * Runs a handler on a server's state. From the line `first`, `input` has the index and the JSON of each field that
 * the sandbox lacks. The result is an empty line and such pairs for the changed fields. If the handler added or
 * deleted a field, it is the list of all names and then all values.
 */
export type WithState = (
  header: StepHeader,
  input: readonly string[],
  first: number,
  run: (state: object) => void,
) => string;

/** Creates the store of one sandbox's states, and returns the function that runs a handler on one. */
export const createServerStates = (record: StepRecord): WithState => {
  const slotsByServer = new Map<string, Slot[]>();
  let slots: Slot[] = [];
  let indices: ReadonlyMap<string, number> = new Map();
  let isReshaped = false;
  const traps = lazyTraps(
    (name) => {
      const index = indices.get(name) as number;
      record.reads.push(index);
      return decodeSlot(slots[index] as Slot);
    },
    () => {
      isReshaped = true;
    },
  );

  const writeAll = (id: string, state: Members): string => {
    const names = Object.keys(state);
    const next = names.map((name) => {
      const slot = slots[indices.get(name) as number];
      return state[name] === UNREAD ? (slot as Slot) : encodeSlot(state[name], slot);
    });
    slotsByServer.set(id, next);
    record.isRepeatable = false;
    return [JSON.stringify(names), ...next.map(({ json }) => json)].join('\n');
  };

  const writeChanges = (names: readonly string[], state: Members): string => {
    const { reads } = record;
    let changes = '';
    for (let count = 0; count < reads.length; count++) {
      const index = reads[count] as number;
      if (index === IDENTITY) continue;
      const slot = encodeSlot(state[names[index] as string], slots[index]);
      if (slot === slots[index]) continue;
      slots[index] = slot;
      changes += `\n${index}\n${slot.json}`;
    }
    return changes;
  };

  return (header, input, first, run) => {
    const { names, node } = header;
    slots = slotsByServer.get(node.id) ?? [];
    slotsByServer.set(node.id, slots);
    for (let line = first; line < input.length; line += 2)
      slots[Number(input[line])] = { json: input[line + 1] as string };
    header.indices ??= new Map(names.map((name, index) => [name, index]));
    header.template ??= Object.fromEntries(names.map((name) => [name, UNREAD]));
    indices = header.indices;
    isReshaped = false;
    const state = hide({ ...header.template }, 'role', node.role);
    run(new Proxy(state, traps));
    return isReshaped ? writeAll(node.id, state) : writeChanges(names, state);
  };
};
