import { createGlobalStore } from '../../runtime/stores.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

/** The IDs of the protocols that the user has run from the code pane of this tab. */
const useWrittenHere = createGlobalStore<Readonly<Record<string, true>>>(() => ({}));

/** Records that the user has run a protocol from the code pane, and returns it. */
export const markWrittenHere = (protocol: Protocol): Protocol => {
  useWrittenHere.setState({ [protocol.id]: true });
  return protocol;
};

/** Returns whether a protocol's code came in a link, so that its title and verdicts are its sender's claims. */
export const useIsFromLink = (protocol: Protocol | undefined): boolean =>
  useWrittenHere((written) => protocol?.code !== undefined && !(protocol.id in written));
