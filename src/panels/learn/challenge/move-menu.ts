import type { Game } from '../../../course/challenges/game.ts';
import { formatMove, isApplicable, listActions } from '../../../course/challenges/moves.ts';
import { formatAlternatives } from '../../../kit/presentation/words.ts';
import { interventionText } from '../../../narration/text.ts';
import { capitalised } from '../../../scenario/wording.ts';
import { wordsOf } from '../../../session/text/format.ts';
import { operationText } from '../../../sim/clients/operation.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { Allowance, MoveKind } from '../../../sim/scenario/challenge.ts';
import type { Intervention } from '../../../sim/scenario/intervention.ts';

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

const actionLabels: Readonly<Partial<Record<Intervention['kind'], string>>> = {
  ...moveKindLabels,
  kill: moveKindLabels.crash,
  deliverNow: moveKindLabels.deliver,
  fireTimer: moveKindLabels.fire,
  betray: 'make a server Byzantine',
  jumpClock: 'set a clock',
  setClock: 'change a clock’s rate',
};

const headingOf = (move: MoveKind | Intervention): string => {
  if (typeof move === 'string') return moveKindLabels[move];
  return move.kind === 'operation'
    ? `send ${operationText(move.operation)} from ${move.client}`
    : (actionLabels[move.kind] ?? interventionText(move));
};

const labelOf = ({ protocol, world }: Run, action: Intervention): string => {
  if (action.kind === 'operation') return `${operationText(action.operation)} → ${action.to}`;
  if (action.kind === 'fireTimer') return `${action.node}: ${wordsOf(action.timer)}`;
  if (action.kind === 'betray')
    return `${action.node}: ${action.behaviour ?? 'honest'}${action.towards ? ` to ${action.towards.join(', ')}` : ''}`;
  const sent = 'message' in action ? world.message(action.message) : null;
  if (sent === null) return capitalised(interventionText(action));
  const verb = action.kind === 'deliverNow' ? 'Deliver' : capitalised(action.kind);
  return `${verb} ${sent.from} → ${sent.to}: ${protocol.describeMessage(sent.message).label}`;
};

/** The controls for one allowance. */
export interface MoveGroup {
  readonly id: number;
  readonly title: string;
  readonly remaining: number;
  readonly offersPartition: boolean;
  readonly options: readonly { readonly move: string; readonly label: string }[];
}

/** Lists the moves that the player can make now, by allowance. */
export const moveGroups = (game: Game): readonly MoveGroup[] =>
  game.challenge.allowances.map((allowance: Allowance, id) => {
    const { run } = game;
    const remaining = game.isOutOfTime ? 0 : game.remaining(id);
    const actions = remaining === 0 ? [] : listActions(run.world, allowance);
    return {
      id,
      title: capitalised(formatAlternatives([...new Set(allowance.moves.map(headingOf))])),
      remaining,
      offersPartition: remaining > 0 && allowance.moves.includes('partition'),
      options: actions
        .filter((action) => isApplicable(run.world, action))
        .map((action) => ({ move: formatMove(run.world, action), label: labelOf(run, action) })),
    };
  });

/** Lists the free moves that let time pass. */
export const timeOptions = ({ isOutOfTime, run }: Game): MoveGroup['options'] => [
  ...(isOutOfTime || run.world.isHolding
    ? []
    : [
        { move: 'step', label: 'Next event' },
        { move: 'wait 100 ms', label: 'Wait 100 ms' },
        { move: 'wait 1 s', label: 'Wait 1 s' },
      ]),
  { move: 'finish', label: 'Run to end' },
];
