import { isSameValue, seconds } from '../../../kit/internal.ts';
import { broadcasterOf } from '../../families/epidemic/broadcaster.testing.ts';
import { hasReplied } from '../../families/epidemic/local-view.testing.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { haveSent } from '../../testing/message-checks.ts';
import type { Peer } from '../algorithm/peer.ts';

type Claim = ShownClaim<Peer>;

const hasMessage = ({ delivered }: Peer, subject: Claim['value']): boolean =>
  [...delivered].some(({ id }) => `${id.origin} ${id.generation} ${id.number}` === subject);

const haveMessage = ({ each, value }: Claim): boolean => each((peer) => hasMessage(peer, value));

const lacks = ({ delivered }: Peer, claim: Claim): boolean => {
  const own = [...broadcasterOf(claim, 'broadcast').delivered].at(-1);
  return [...delivered].every(({ id }) => !isSameValue(id, own?.id));
};

export const checks: ClaimChecks<Peer> = {
  stops: {
    broadcast: haveMessage,
    deliver: haveMessage,
    pruned: (claim) => haveMessage(claim) && haveSent('prune')(claim),
    // Two nodes can get an announcement in the same microsecond, and the caption names one.
    announced: ({ each, nodes, received, state, text, value }) =>
      each((_, id) => received(id, 'iHave').length > 0) &&
      nodes.some((id) =>
        text.includes(`${id} ${hasMessage(state(id), value) ? 'already has' : 'lacks'}`),
      ),
    grafted: haveSent('graft'),
    'answer-graft': ({ each, received, sent }) =>
      each((_, id) => received(id, 'graft').length > 0 && sent(id, 'gossip')),
  },
  endings: {
    'local-view': hasReplied,
    missed: (claim) => claim.each((_, id) => lacks(claim.later(id, seconds(2)), claim)),
    delivered: (claim) => claim.running.every((id) => !lacks(claim.state(id), claim)),
    'eager-links': ({ running, state, value }) =>
      running.flatMap((a) =>
        running.filter(
          (b) =>
            a < b &&
            state(a).neighbours.includes(b) &&
            !(state(a).lazy.includes(b) && state(b).lazy.includes(a)),
        ),
      ).length === value,
  },
};
