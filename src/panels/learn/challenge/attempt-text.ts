import type { Game } from '../../../course/challenges/game.ts';
import type { LoadedChallenge } from '../../../course/challenges/library.ts';
import { parseMove } from '../../../course/challenges/moves.ts';
import { formatCount, formatDuration } from '../../../kit/presentation/words.ts';
import { interventionText } from '../../../narration/text.ts';
import { stopIndexAt, stopsOf } from '../../../scenario/stories/story-stops.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';

/**
 * Returns the caption that is shown at the moment when the player takes over. Returns '' if there is none, or if it
 * only repeats a question.
 */
export const challengeBriefingOf = ({ captions, challenge }: Scenario): string => {
  const stops = stopsOf(captions);
  const stop = stops[stopIndexAt(stops, challenge?.fromMicros ?? 0)];
  return stop === undefined || stop.text === stop.ask?.question ? '' : stop.text;
};

/** Formats the number of moves with the challenge's par (its target number of moves), such as "3 moves (par 2)". */
export const moveCountText = ({ challenge: { par }, moveCount }: Game): string =>
  `${formatCount(moveCount, 'move')}${par === undefined ? '' : ` (par ${par})`}`;

/**
 * Describes the challenge's protection: the rules and settings that "Replay with protection" restores to stop the
 * player's attack.
 */
export const restoredProtectionText = ({ protocol, scenario }: LoadedChallenge): string => {
  const protection = scenario.challenge?.protection;
  if (protection === undefined) return 'The servers run the original algorithm.';
  const { rules = [], parameters = {}, nodes } = protection;
  const settings = protocol.parameters.flatMap((parameter) => {
    const value = parameters[parameter.name];
    if (value === undefined) return [];
    if (parameter.kind === 'choice')
      return `${parameter.label}: ${parameter.choices.find((each) => each.value === value)?.label}.`;
    if (parameter.kind === 'switch') return `${parameter.label}: ${value ? 'on' : 'off'}.`;
    return `${parameter.label}: ${parameter.kind === 'duration' ? formatDuration(Number(value)) : value}.`;
  });
  return [
    ...protocol.rules.filter(({ id }) => rules.includes(id)).map(({ claim }) => claim),
    ...settings,
    ...(nodes === undefined ? [] : [`There are now ${nodes} servers.`]),
  ].join(' ');
};

/** Describes a stored move for the list of moves. */
export const describeChallengeMove = ({ protocol }: Run, text: string): string => {
  const move = parseMove(protocol, text);
  if (move?.kind === 'step') return 'next event';
  if (move?.kind === 'finish') return 'run to end';
  return move === null || move.kind === 'wait' || 'message' in move ? text : interventionText(move);
};
