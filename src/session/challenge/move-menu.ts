import type { Game } from '../../course/challenges/game.ts';
import { isApplicable, listActions, serversOf } from '../../course/challenges/moves.ts';
import { formatAlternatives, formatList } from '../../kit/presentation/words.ts';
import { interventionText } from '../../narration/text.ts';
import { capitalised } from '../../scenario/wording.ts';
import { operationText } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Allowance, MoveKind } from '../../sim/scenario/challenge.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { wordsOf } from '../text/format.ts';

/** The name of each kind of move. */
export const moveKindLabels: Readonly<Record<MoveKind, string>> = {
  crash: 'crash a server',
  restart: 'restart a server',
  pause: 'pause a server',
  resume: 'resume a server',
  partition: 'partition the servers',
  cut: 'cut a link',
  heal: 'heal the network',
  deliver: 'deliver a message',
  drop: 'drop a message',
  duplicate: 'duplicate a message',
  fire: 'fire a timer',
};

const shortLabels: Readonly<Partial<Record<MoveKind | Intervention['kind'], string>>> = {
  kill: 'crash',
  deliverNow: 'deliver',
  fire: 'fire timer',
  fireTimer: 'fire timer',
  betray: 'make Byzantine',
  jumpClock: 'set clock',
  setClock: 'change clock rate',
};

const headingOf = (move: MoveKind | Intervention): string => {
  if (typeof move === 'string') return shortLabels[move] ?? move;
  if (move.kind === 'operation') return operationText(move.operation);
  return (
    shortLabels[move.kind] ?? (move.kind in moveKindLabels ? move.kind : interventionText(move))
  );
};

/**
 * Returns a short title for an allowance (a set of moves that the challenge permits), such as `Crash or drop` or `c1:
 * put x=1`.
 */
export const allowanceTitleOf = ({ moves }: Allowance): string => {
  const clients = new Set(
    moves.map((move) => typeof move !== 'string' && move.kind === 'operation' && move.client),
  );
  const [client] = clients;
  const title = formatAlternatives([...new Set(moves.map(headingOf))]);
  return client && clients.size === 1 ? `${client}: ${title}` : capitalised(title);
};

/** Whether an allowance is one request to one server, which leaves nothing to choose in a menu. */
export const allowsOnlyOneRequest = ({ moves: [move, other] }: Allowance): boolean =>
  other === undefined &&
  typeof move === 'object' &&
  move.kind === 'operation' &&
  move.to !== undefined;

/** Names a move with its target. */
export const moveLabelOf = ({ protocol, world }: Run, action: Intervention): string => {
  if (action.kind === 'operation')
    return `${action.client} → ${action.to}: ${operationText(action.operation)}`;
  if (action.kind === 'fireTimer') return `Fire ${action.node}’s ${wordsOf(action.timer)}`;
  if (action.kind === 'partition' && action.groups.length === 1)
    return `Isolate ${formatList(action.groups.flat())}`;
  if (action.kind === 'betray')
    return `Make ${action.node} ${action.behaviour ?? 'honest'}${action.towards ? ` to ${action.towards.join(', ')}` : ''}`;
  const sent = 'message' in action ? world.message(action.message) : null;
  if (sent === null) return capitalised(interventionText(action));
  const verb = action.kind === 'deliverNow' ? 'Deliver' : capitalised(action.kind);
  return `${verb} ${sent.from} → ${sent.to}: ${protocol.describeMessage(sent.message).label}`;
};

/**
 * The largest cluster whose partitions are all listed. Up to this size, every partition has a side of one or two
 * servers.
 */
export const MAX_SERVERS_WITH_LISTED_SIDES = 5;

const listSides = (servers: readonly NodeId[]): readonly (readonly NodeId[])[] => [
  ...servers.map((id) => [id]),
  ...(servers.length > 3 && servers.length <= MAX_SERVERS_WITH_LISTED_SIDES
    ? servers.flatMap((id, index) => servers.slice(index + 1).map((other) => [id, other]))
    : []),
];

/** Lists the moves of an allowance that are possible at a run's moment. */
export const listPossibleMoves = (
  { world }: Run,
  allowance: Allowance,
): readonly Intervention[] => [
  ...listActions(world, allowance).filter((action) => isApplicable(world, action)),
  ...(allowance.moves.includes('partition') ? listSides(serversOf(world)) : []).map(
    (side): Intervention => ({ kind: 'partition', groups: [side] }),
  ),
];

/** Returns whether a move belongs in the menu of a node, or of the link between two. */
export const isMoveInMenuOf = (action: Intervention, node: NodeId, other?: NodeId): boolean => {
  if (action.kind === 'heal') return true;
  if ('message' in action) return false;
  if (other !== undefined)
    return 'from' in action && [action.from, action.to].every((id) => id === node || id === other);
  if (action.kind === 'operation') return action.client === node || action.to === node;
  if (action.kind === 'partition') return action.groups[0]?.includes(node) === true;
  return 'node' in action && action.node === node;
};

/** Returns whether a client sends requests of its own, or the goal or an allowed move names it. */
export const challengeUsesClient = (
  { challenge, run: { scenario } }: Game,
  client: NodeId,
): boolean =>
  scenario.clients[Number(client.slice(1)) - 1]?.workload !== undefined ||
  challenge.conditions.some((each) => 'node' in each && each.node === client) ||
  [
    ...scenario.script.map(({ intervention }) => intervention),
    ...challenge.allowances.flatMap(({ moves }) => moves),
  ].some(
    (move) =>
      typeof move !== 'string' &&
      ('client' in move ? move.client : 'node' in move && move.node) === client,
  );
