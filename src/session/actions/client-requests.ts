import { clusterMembersOf, currentLeader, namedOperationsOf } from '../../narration/cluster.ts';
import { describeClient } from '../../sim/clients/client.ts';
import { isRead, type NamedOperation, type OperationKind } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Session } from '../store.ts';
import { arrangeToolbar, isLocalObservation } from './arrange-tools.ts';
import { selectedEndpointsOf, sendNamedOperation } from './commands.ts';
import { isConnected, isDown, preferredServer } from './request-routing.ts';

type Setup = Pick<Run, 'protocol' | 'scenario'>;

/** A button on a client's card. */
interface CardOperation {
  readonly purpose: 'write' | 'read';
  readonly named: NamedOperation;
}

const isReading = (named: NamedOperation): boolean =>
  isRead(named.kind) || isLocalObservation(named) || named.kind === 'read(key)';

/** Lists the requests in a client's menu: the toolbar's, and the steps of a transaction. */
export const clientOperations = (run: Setup, object?: string): readonly NamedOperation[] => [
  ...arrangeToolbar(run, false, object).buttons,
  ...namedOperationsOf(run.protocol).filter(({ isStep }) => isStep),
];

/** Returns the buttons of a client's card: the protocol's main request and its read, where it has them. */
export const clientCardOperations = (run: Setup, object?: string): readonly CardOperation[] => {
  const all = clientOperations(run, object);
  const write =
    arrangeToolbar(run, false, object).field ??
    all.find(({ kind }) => kind === 'write(key+value)') ??
    all.find((each) => !isReading(each));
  const read = all.find(isReading);
  return [
    ...(write ? [{ purpose: 'write', named: write } as const] : []),
    ...(read ? [{ purpose: 'read', named: read } as const] : []),
  ];
};

/**
 * Chooses the server for a client's request among those that it can reach: `wanted`, or else the server that should
 * handle the request on that side, or else the client's usual one.
 */
const serverFor = (
  run: Run,
  client: NodeId,
  kind: OperationKind,
  wanted: NodeId | null,
): NodeId | null => {
  const { protocol, world } = run;
  const reached = clusterMembersOf(world).servers.filter(
    (id) => !isDown(world, id) && isConnected(world, client, id),
  );
  const choices = [
    wanted,
    preferredServer(run, kind, reached),
    protocol.needsLeader === false ? null : currentLeader(run, reached)?.id,
    describeClient(world.node(client).state).believes,
    ...reached,
  ];
  return choices.find((id) => id && reached.includes(id)) ?? null;
};

/**
 * Sends a request from a client, with any data typed for it, to a server on its side of any partition. A selected
 * server is preferred.
 */
export const sendFromClient = (session: Session, client: NodeId, named: NamedOperation): void => {
  const { run } = session.store.getState();
  if (run === null) return;
  const wanted = selectedEndpointsOf(run, session).server;
  const server = named.isStep ? null : serverFor(run, client, named.kind, wanted);
  sendNamedOperation(run, named, { client, server, isSuggested: server !== wanted }, session);
};
