import { clusterMembersOf, operationForButton } from '../../narration/cluster.ts';
import { chooseServer, racingRequestsUseDifferentServers } from '../../narration/what-if.ts';
import { describeClient } from '../../sim/clients/client.ts';
import type { NamedOperation, OperationKind } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import type { Session } from '../store.ts';
import { withUnusedLetterValue } from './default-request.ts';
import { isConnected, isDown, preferredServer } from './request-routing.ts';
import { clearTypedRequest, operationWithTypedData } from './typed-request.ts';

const CLIENTS = ['c1', 'c2'] as const;

/** Chooses a running server that a client can reach: if possible not `avoided`, and among equals the client's usual one. */
const serverFor = (
  run: Run,
  client: NodeId,
  kind: OperationKind,
  avoided: NodeId | null,
): NodeId | undefined => {
  const { scenario, world } = run;
  const usual = scenario.clients[Number(client.slice(1)) - 1]?.prefers;
  const reached = clusterMembersOf(world)
    .servers.filter((id) => !isDown(world, id) && isConnected(world, client, id))
    .toSorted((a, b) => Number(b === usual) - Number(a === usual));
  const others = reached.filter((id) => id !== avoided);
  return (
    preferredServer(run, kind, others) ??
    preferredServer(run, kind, reached) ??
    chooseServer(run, kind, others) ??
    reached[0]
  );
};

/** Says why a client cannot send a request at this instant, if it cannot. */
const obstacleOf = ({ world }: Run, client: NodeId, to: NodeId | null): string | null => {
  const { state, status } = world.node(client);
  if (status !== 'up') return `${client} is not running. Restart or resume it first.`;
  if (to === null) return `${client} cannot reach a running server. Heal or restart one first.`;
  return describeClient(state).open === null
    ? null
    : `${client} is still waiting for a reply. Try again once both clients are idle.`;
};

/**
 * Sends a request from both clients at the same instant, as one undo step. The second request uses the same key as the
 * first.
 */
export const sendRacingRequests = (session: Session, requests: readonly NamedOperation[]): void => {
  const run = session.playback.theRun();
  const { eventCount, nowMicros, operations, protocol, scenario } = run;
  const entries: ScriptEntry[] = [];
  let avoided: NodeId | null = null;
  for (const [index, client] of CLIENTS.entries()) {
    const named = requests[index];
    if (named === undefined) return;
    const to: NodeId | null = serverFor(run, client, named.kind, avoided) ?? null;
    const obstacle = obstacleOf(run, client, to);
    if (obstacle !== null) {
      session.showError(obstacle);
      return;
    }
    const planned = { ...scenario, script: [...scenario.script, ...entries] };
    const next = { eventCount, nowMicros, operations, protocol, scenario: planned };
    const operation =
      index === 0
        ? operationWithTypedData(session, run, named, to)
        : withUnusedLetterValue(next, operationForButton(next, named, to));
    if (operation === null) return;
    // If the nodes are placed in regions, name no server, so that the client uses its nearest.
    const request = { client, operation, ...(to !== null && !isPlaced(scenario) && { to }) };
    entries.push({ atMicros: nowMicros, intervention: { kind: 'operation', ...request } });
    if (racingRequestsUseDifferentServers(run)) avoided = to;
  }
  if (session.interveneAll(entries.map(({ intervention }) => intervention)))
    clearTypedRequest(session);
};
