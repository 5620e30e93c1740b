import type { Protocol } from '../../../kit/internal.ts';
import type { Message } from '../algorithm/member.ts';

const NAMES = { ping: 'PING', pingReq: 'PING-REQ', ack: 'ACK' } as const;

/**
 * Traces an indirect probe: the direct ping, and the detour through one helper. It is the caption's probe, or else
 * the latest by a server that the caption names, until that server's next period.
 */
export const route: NonNullable<Protocol['route']> = (events, subject) => {
  const steps = events.flatMap((event) => {
    if (event.kind !== 'deliver' && event.kind !== 'lost') return [];
    const { from, to, message } = event.message;
    if (!(message.type in NAMES)) return [];
    const { probe, type } = message as Message; // narrowed by `type`
    return { from, to, probe, type, isLost: event.kind === 'lost' };
  });
  const { messages = [], nodes = [] } = subject ?? {};
  const [narrated] = messages.flatMap(
    ({ message }) => (message.type in NAMES ? (message as Message).probe : []), // narrowed by `type`
  );
  const origins = narrated ? [narrated.origin] : nodes;
  const requests = steps.filter(
    ({ probe, type }) => type === 'pingReq' && probe.period === (narrated ?? probe).period,
  );
  const [request] =
    origins.length === 0
      ? requests.slice(-1)
      : origins.flatMap((id) => requests.findLast(({ probe }) => probe.origin === id) ?? []);
  if (request === undefined) return [];
  const { origin, period, target } = request.probe;
  const byOrigin = steps.filter(({ probe }) => probe.origin === origin);
  if (!narrated && byOrigin.some(({ probe }) => probe.period > period)) return [];
  const own = byOrigin.filter(({ probe }) => probe.period === period);
  const relayed = own.find(({ from, isLost, to }) => to === origin && from !== target && !isLost);
  const helper =
    relayed?.from ??
    own.find(({ isLost, type }) => type === 'pingReq' && !isLost)?.to ??
    request.to;
  return own
    .filter(({ from, to }) => [from, to].every((id) => [origin, helper, target].includes(id)))
    .map(({ from, to, isLost, type }, index) => {
      const label = `${index + 1}. ${NAMES[type]}`;
      if (isLost) return { from, to, kind: 'lost', label: `${label} lost` };
      return { from, to, kind: type === 'ack' ? 'reply' : 'request', label };
    });
};
