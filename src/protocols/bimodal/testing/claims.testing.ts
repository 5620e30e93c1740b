import { isSameValue, seconds } from '../../../kit/internal.ts';
import { broadcasterOf } from '../../families/epidemic/broadcaster.testing.ts';
import { hasReplied } from '../../families/epidemic/local-view.testing.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { haveSent } from '../../testing/message-checks.ts';
import type { Member } from '../algorithm/member.ts';

type Claim = ShownClaim<Member>;

const hasDelivered = ({ outputs }: Member, { value }: Claim): boolean =>
  [...outputs].some((each) => each.value === value);
const lacks = ({ outputs }: Member, claim: Claim): boolean => {
  const own = [...broadcasterOf(claim, 'multicast').outputs].at(-1);
  return [...outputs].every(({ id, value }) => value === null || !isSameValue(id, own?.id));
};
const haveBuffered = ({ each, value }: Claim): boolean =>
  each(({ buffer }) => buffer.some((one) => one.value === value));
const isHolding = ({ buffer, outputs }: Member): boolean =>
  buffer.some(({ value }) => [...outputs].every((each) => each.value !== value));

export const checks: ClaimChecks<Member> = {
  stops: {
    multicast: haveSent('multicast'),
    deliver: (claim) => haveBuffered(claim) && claim.each((member) => hasDelivered(member, claim)),
    solicit: haveSent('solicit'),
    repaired: haveSent('retransmission'),
    recovered: haveBuffered,
    'held-back': (claim) => haveBuffered(claim) && claim.each(isHolding),
    gap: ({ each }) => each(({ outputs }) => [...outputs].some(({ value }) => value === null)),
  },
  endings: {
    'local-view': hasReplied,
    delivered: (claim) => claim.running.every((id) => !lacks(claim.state(id), claim)),
    undelivered: (claim) => claim.each((member) => lacks(member, claim)),
    missed: (claim) => claim.each((_, id) => lacks(claim.later(id, seconds(3)), claim)),
    holding: ({ each }) => each(isHolding),
    flowing: ({ running, state }) => !running.map(state).some(isHolding),
  },
};
