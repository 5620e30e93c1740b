import { loadListing } from '../../kit/algorithm/parse.ts';
import type { ServerVariables } from '../../kit/variables/value.ts';
import { createVariableReader, type VariableReader } from '../../narration/variables.ts';
import { readCustomSite } from '../../sandbox/native/site.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

const files = import.meta.glob<ServerVariables<never>>('../../protocols/*/teaching/variables.ts', {
  import: 'variables',
});

/** Loads the reader of a protocol's variables. That of a user's protocol or a lab reads its fields. */
export const loadVariableReader = async (protocol: Protocol): Promise<VariableReader> => {
  const load = files[`../../protocols/${protocol.id}/teaching/variables.ts`];
  // A user's protocol can replace a built-in one, such as `chord`, and has a different state.
  const isCustom = readCustomSite()?.catalogue.some(({ id }) => id === protocol.id);
  if (load === undefined || isCustom) return createVariableReader(protocol);
  const [listing, variables] = await Promise.all([loadListing(protocol), load()]);
  return createVariableReader(protocol, listing ? { listing, variables } : undefined);
};
