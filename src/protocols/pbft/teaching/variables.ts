import { commandText, type Phrase, type ServerVariables, show } from '../../../kit/internal.ts';
import type { PrePrepare, Request } from '../algorithm/certificates.ts';
import type { PbftNode, Votes } from '../algorithm/replica.ts';

const formatRequest = (request: Request): string =>
  request === null ? 'null' : commandText(request.operation);

const showOrder = ({ order: { of }, request }: PrePrepare): Phrase =>
  show.entry(of.number, formatRequest(request), of.view);

const formatVotes = ({
  assignment: { number, view },
  commits,
  prepares,
}: Votes): readonly string[] => [
  ...(prepares.length > 0
    ? [`PREPARE(${view}, ${number}): ${show.set(prepares.map(({ signer }) => signer))}`]
    : []),
  ...(commits.length > 0 ? [`COMMIT(${view}, ${number}): ${show.set(commits)}`] : []),
];

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<PbftNode> = {
  read: (server) => ({
    v: server.view,
    entered: server.entered,
    log: show.map(server.log, showOrder),
    prepared: show.flatMap(server.log, ({ prepared }) => (prepared ? [showOrder(prepared)] : [])),
    stable: server.stable.number,
    executed: server.executed,
    state: show.store(server.store.values),
    // The code keeps a few requests from before the stable checkpoint too.
    done: show.list(
      server.done.filter(({ number }) => number > server.stable.number),
      ({ number, request }) => show.entry(number, formatRequest(request), undefined, 'applied'),
    ),
    waiting: show.list(server.waiting, (request) => show.command(request, 'held')),
    votes: show.items([...server.votes.values()].flatMap(formatVotes)),
    reports: show.map(
      server.executionReports,
      (replicas, numberAndDigest) => `${numberAndDigest}: ${show.set(replicas)}`,
    ),
    failures: server.failures,
  }),
};
