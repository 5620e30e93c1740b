import { loadListing } from '../../kit/algorithm/parse.ts';
import type { ServerVariables } from '../../kit/variables/value.ts';
import { createVariableReader, type VariableReader } from '../../narration/variables.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

const files = import.meta.glob<ServerVariables<never>>('../../protocols/*/teaching/variables.ts', {
  import: 'variables',
});

/**
 * Loads the reader of a protocol's variables. For a user's protocol or a lab, the reader simply lists the fields of a
 * server's state.
 */
export const loadVariableReader = async (protocol: Protocol): Promise<VariableReader> => {
  const load = files[`../../protocols/${protocol.id}/teaching/variables.ts`];
  if (load === undefined) return createVariableReader(protocol);
  const [listing, variables] = await Promise.all([loadListing(protocol), load()]);
  return createVariableReader(protocol, listing ? { listing, variables } : undefined);
};
