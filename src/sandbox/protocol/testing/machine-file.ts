interface Parts {
  /** Statements outside functions. */
  readonly top?: string;
  /** The action that each server takes every 100 ms, on line 7. It has `node` and `context`. */
  readonly action?: string;
  /** Further members of the definition, on line 10. */
  readonly members?: string;
}

/** Returns a small protocol file with these parts. */
export const machineFile = ({ action = '', members = '', top = '' }: Parts = {}): string => `
import { defineProtocol, invariant, nodeDescription, setup } from 'quorate';
${top}
const machine = setup({}).createMachine({
  context: ({ input }) => ({ node: input.node, count: 0 }),
  initial: 'idle',
  states: { idle: { after: { 100: { target: 'idle', reenter: true, actions: ({ context, context: { node } }) => { ${action} } } } } },
});
export default defineProtocol({ id: 'small', machine,
  ${members}
});
`;
