import { seconds } from '../../../kit/internal.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { haveReceived, haveSent } from '../../testing/message-checks.ts';
import type { Server } from '../algorithm/state.ts';

type Claim = ShownClaim<Server>;

const sequenceOf = ({ delivered }: Server): string =>
  [...delivered].map(({ update }) => `${update.id} `).join('');
const namesDeliverers = ({ nodes, running, state, value }: Claim): boolean =>
  running.every((id) => nodes.includes(id) === sequenceOf(state(id)).includes(`${value} `));

export const checks: ClaimChecks<Server> = {
  stops: {
    'channel-stalled': ({ each, value }) =>
      each(({ channels }) =>
        [...channels.out.values()].some(({ open }) => JSON.stringify(open).includes(`"${value}"`)),
      ),
    stamp: ({ each, value }) =>
      each(({ delivered, queue }) =>
        [...delivered, ...queue].some(({ update }) => update.id === value),
      ),
    queue: haveReceived('stamped'),
    multicast: haveSent('unordered'),
    propose: haveSent('propose'),
    agree: haveSent('agreed'),
    'hold-back': ({ each }) => each(({ queue }) => queue[0]?.isFinal === false),
    deliver: ({ each, value }) => each((server) => sequenceOf(server).includes(`${value} `)),
  },
  endings: {
    delivered: namesDeliverers,
    undelivered: namesDeliverers,
    diverged: ({ nodes: [one = '', other = ''], state }) =>
      !sequenceOf(state(one)).startsWith(sequenceOf(state(other))),
    blocked: ({ each, later }) => each((_, id) => later(id, seconds(3)).queue.length > 0),
    behind: ({ each, running, state }) =>
      each(({ delivered }) => running.some((id) => state(id).delivered.length > delivered.length)),
    agreed: ({ running, state, value }) => running.every((id) => state(id).balance === value),
  },
};
