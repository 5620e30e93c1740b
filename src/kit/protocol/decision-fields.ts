import { plainValueOf } from '../../sim/data/find-store.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { decisionHoldings } from '../copies/common-holdings.ts';
import { proposedCopies, valueCopy } from '../copies/copy.ts';
import type { StateFields } from './state-fields.ts';

/** Returns the members that draw the fields `accepted` and `decided` as the chips of a single decision. */
export const presentDecision = ({
  accepted,
  decided,
}: StateFields = {}): Pick<Protocol, 'holdings' | 'requestCopies'> => {
  if (accepted === undefined && decided === undefined) return {};
  return {
    requestCopies: proposedCopies,
    holdings({ context }) {
      const read = (name = ''): string | null =>
        plainValueOf(Object(context)[name])?.toString() ?? null;
      const held = read(accepted);
      return decisionHoldings(read(decided), held === null ? null : valueCopy(held, 'held'));
    },
  };
};
