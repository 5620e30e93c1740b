import { sameData } from '../../scenario/schema/same-data.ts';
import { isServerId, type MessageId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Allowance, ChallengeMove, MoveKind } from '../../sim/scenario/challenge.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { matchesPattern, parseMessagePattern } from '../../sim/scenario/message-pattern.ts';
import { printMove } from '../../story/print-challenge.ts';
import { readMoves } from '../../story/read-challenge.ts';
import { Reader, StorySyntaxError, tokenize } from '../../story/tokens.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';

const MAX_MOVE_CHARACTERS = 1_000;

/** Parses the text of exactly one move, or returns null. */
export const parseMove = (protocol: Protocol, text: string): ChallengeMove | null => {
  if (text.length > MAX_MOVE_CHARACTERS) return null;
  try {
    const reader = new Reader(tokenize(text));
    const [move = null, ...others] = readMoves(reader, {
      vocabulary: vocabularyOf(protocol),
      servers: () => [],
      hasCutLinks: () => false,
    });
    return others.length === 0 && reader.peek() === null ? move : null;
  } catch (error) {
    if (error instanceof StorySyntaxError) return null;
    throw error;
  }
};

/** Returns whether a move counts towards par. Letting time pass is free. */
export const isIntervention = (move: ChallengeMove): move is Intervention =>
  move.kind !== 'step' && move.kind !== 'wait' && move.kind !== 'finish';

/** Lists the servers that have not been removed. */
export const serversOf = (world: WorldView): readonly NodeId[] =>
  world.nodeIds.filter((id) => isServerId(id) && world.node(id).status !== 'removed');

/** Lists the messages that can still arrive, oldest first. */
export const pendingMessages = (world: WorldView): readonly MessageInFlight[] =>
  world
    .messages()
    .filter(({ diesAtMicros }) => diesAtMicros === null)
    .sort(
      (a, b) =>
        a.cause - b.cause ||
        world.nodeIds.indexOf(a.to) - world.nodeIds.indexOf(b.to) ||
        a.sequence - b.sequence ||
        a.copy - b.copy,
    );

const matchingMessages = (world: WorldView, idOrPattern: MessageId): readonly MessageId[] => {
  const pattern = parseMessagePattern(idOrPattern);
  return pendingMessages(world)
    .filter((message) =>
      pattern === null ? messageIdOf(message) === idOrPattern : matchesPattern(pattern, message),
    )
    .map(messageIdOf);
};

/** Replaces a message type by the oldest message of that type in flight. */
export const resolveMessage = (world: WorldView, action: Intervention): Intervention =>
  'message' in action
    ? { ...action, message: matchingMessages(world, action.message)[0] ?? action.message }
    : action;

/**
 * Formats a move for storing. A message is named by type where possible, so that the move keeps its
 * meaning when a restored protection changes the sequence numbers.
 */
export const formatMove = (world: WorldView, move: ChallengeMove): string => {
  if (!('message' in move)) return printMove(move);
  const sent = world.message(move.message);
  const pattern = `${sent?.from}>${sent?.to}#${sent?.message.type}`;
  const isOldest = matchingMessages(world, pattern)[0] === move.message;
  return printMove(isOldest ? { ...move, message: pattern } : move);
};

const expandKind = (world: WorldView, kind: MoveKind): readonly Intervention[] => {
  const servers = serversOf(world);
  switch (kind) {
    case 'crash':
      return servers.map((node) => ({ kind: 'kill', node }));
    case 'restart':
    case 'pause':
    case 'resume':
      return servers.map((node) => ({ kind, node }));
    case 'cut':
      return servers.flatMap((from) =>
        servers.filter((to) => to !== from).map((to) => ({ kind, from, to })),
      );
    case 'heal':
      return [{ kind }];
    case 'deliver':
    case 'drop':
    case 'duplicate':
      return pendingMessages(world).map((message) => ({
        kind: kind === 'deliver' ? 'deliverNow' : kind,
        message: messageIdOf(message),
      }));
    case 'fire':
      return servers.flatMap((node) =>
        world.node(node).timers.map(({ name }) => ({ kind: 'fireTimer', node, timer: name })),
      );
    case 'partition':
      // There are too many to list, so `permits` checks the one that the player chose.
      return [];
  }
};

const expandAction = (world: WorldView, action: Intervention): readonly Intervention[] => {
  if ('message' in action)
    return matchingMessages(world, action.message).map((message) => ({ ...action, message }));
  return action.kind === 'operation' && action.to === undefined
    ? serversOf(world).map((to) => ({ ...action, to }))
    : [action];
};

/** Returns whether an intervention would do anything now. */
export const isApplicable = (world: WorldView, action: Intervention): boolean => {
  if (action.kind === 'heal') return world.cutLinks().length > 0;
  if (action.kind === 'cut') return !world.isCut(action.from, action.to);
  if (!('node' in action) || !world.nodeIds.includes(action.node)) return true;
  const { behaviour, status, timers } = world.node(action.node);
  switch (action.kind) {
    case 'restart':
    case 'wipeDisk':
      return status === 'down';
    case 'resume':
      return status === 'paused';
    case 'pause':
      return status === 'up';
    case 'fireTimer':
      return status === 'up' && timers.some(({ name }) => name === action.timer);
    case 'betray':
      return behaviour !== action.behaviour;
    default:
      return status !== 'down';
  }
};

/** Lists the interventions that an allowance covers, except for freely chosen partitions. */
export const listActions = (world: WorldView, { moves }: Allowance): readonly Intervention[] =>
  moves.flatMap((move) =>
    typeof move === 'string' ? expandKind(world, move) : expandAction(world, move),
  );

/** A free partition splits the servers in two. Clients can still reach both sides. */
const splitsServers = (world: WorldView, groups: readonly (readonly NodeId[])[]): boolean => {
  const servers = serversOf(world);
  const named = groups.flat();
  const sideCount = groups.length + (servers.every((id) => named.includes(id)) ? 0 : 1);
  return (
    sideCount === 2 &&
    groups.every(({ length }) => length > 0) &&
    named.every((id) => servers.includes(id))
  );
};

/** Returns whether an allowance covers an intervention, ignoring its limit. */
export const permits = (world: WorldView, allowance: Allowance, action: Intervention): boolean =>
  (action.kind === 'partition' &&
    allowance.moves.includes('partition') &&
    splitsServers(world, action.groups)) ||
  listActions(world, allowance).some((each) => sameData(each, action));
