import { formatList, formatServers, formatWithVerb } from '../../kit/presentation/words.ts';
import { inNodeOrder } from '../../kit/replica/quorum.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { ElectionDuringWait, OutageDuringWait, RequestWaitBreakdown } from './request-wait.ts';
import { formatWaitDuration } from './wait-time.ts';

const formatMoment = ({ request }: RequestWaitBreakdown, atMicros: Micros): string =>
  formatWaitDuration(atMicros - request.invokedAtMicros);

/** Names an election in two words: `elected leader`, `new primary`. */
export const electionShortName = ({ hasVotes, role }: ElectionDuringWait): string =>
  `${hasVotes ? 'elected' : 'new'} ${role.toLowerCase()}`;

/** Says when a server became the leader, counting from the request. */
export const describeElection = (
  wait: RequestWaitBreakdown,
  election: ElectionDuringWait,
): string =>
  `${election.node} ${election.hasVotes ? 'was elected' : 'became the'} ${election.role.toLowerCase()} at ${formatMoment(wait, election.atMicros)}`;

/** Says when a node crashed or was paused, and when it ran again, counting from the request. */
export const describeOutage = (
  wait: RequestWaitBreakdown,
  { fromMicros, node, status, toMicros }: OutageDuringWait,
): string => {
  const [began, ended] = status === 'down' ? ['crashed', 'restarted'] : ['was paused', 'resumed'];
  const when =
    fromMicros > wait.request.invokedAtMicros
      ? `${began} at ${formatMoment(wait, fromMicros)}`
      : `was ${status} from the start`;
  return `${node} ${when}${toMicros === null ? '' : `, and ${ended} at ${formatMoment(wait, toMicros)}`}`;
};

/** Describes the outages and elections of the nodes in a wait's diagram. */
export const listOutagesAndElections = (wait: RequestWaitBreakdown): readonly string[] => [
  ...wait.outages
    .filter(({ node }) => wait.nodes.some(({ id }) => id === node))
    .map((outage) => describeOutage(wait, outage)),
  ...wait.elections.map((election) => describeElection(wait, election)),
];

/** The most outages and senders of lost messages that a sentence mentions. The diagram shows the rest. */
const MAX_OBSTACLES = 3;

/** Says what stood in the way of a request that got no answer: the servers that it could not reach, and why. */
export const describeUnreachableServers = (wait: RequestWaitBreakdown): string | null => {
  const { micros, nodes, request, status } = wait;
  if (status !== 'gave-up') return null;
  const endMicros = request.invokedAtMicros + micros;
  const outages = wait.outages.filter(
    ({ fromMicros, node }) => fromMicros < endMicros && nodes.some(({ id }) => id === node),
  );
  // A crash already explains the loss of the messages to its server.
  const lost = wait.messages.filter(
    (each) =>
      each.status === 'lost' &&
      each.toMicros <= endMicros &&
      outages.every(({ node }) => node !== each.to),
  );
  const losses = [...new Set(lost.map(({ from }) => from))].map((sender) => {
    const own = lost.filter(({ from }) => from === sender);
    const receivers = formatServers(inNodeOrder([...new Set(own.map(({ to }) => to))]));
    return own.length === 1
      ? `a message from ${sender} to ${receivers} was lost`
      : `messages from ${sender} to ${receivers} were lost`;
  });
  const facts = [...outages.map((outage) => describeOutage(wait, outage)), ...losses];
  return facts.length === 0 ? null : `Meanwhile, ${facts.slice(0, MAX_OBSTACLES).join('; ')}.`;
};

const SKIP_REASONS = { down: 'down', 'cut-off': 'cut off', paused: 'paused' } as const;

/**
 * Says which servers a client skipped because it is assumed to know that they are unavailable. A real client would have
 * had to find that out.
 */
export const describeSkippedServers = ({
  request: { client },
  skips,
}: RequestWaitBreakdown): string | null => {
  const facts = [...new Set(skips.map(({ reason }) => reason))].map((reason) => {
    const servers = skips.filter((each) => each.reason === reason).map(({ server }) => server);
    return `${formatWithVerb(servers, 'is', 'are')} ${SKIP_REASONS[reason]}`;
  });
  return facts.length === 0
    ? null
    : `${client} is assumed to know that ${formatList(facts)}. Skipping ${skips.length > 1 ? 'each' : 'it'} saved a timeout.`;
};

/** Says for how long an acknowledged write was in only one region. */
export const describeSingleRegionWindow = (wait: RequestWaitBreakdown): string | null =>
  wait.spread &&
  `The write was only in ${wait.spread.firstRegion} until it reached ${wait.spread.region} at ${formatMoment(wait, wait.spread.atMicros)}.`;
