import type { FreePlayExperiment } from '../../sim/protocol/free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

const letterOf = (digit: string): string => 'ABCDEFGHI'.charAt(Number(digit) - 1);

/**
 * If the protocol asks for letters, returns a copy of an experiment that sends A and B in place of 1 and 2. Otherwise
 * returns the same object. The experiment as written keeps its numbers, because links that name it must keep giving the
 * same run.
 */
export const withLettersAsSetupValues = (
  { freePlay }: Protocol,
  experiment: FreePlayExperiment,
): FreePlayExperiment => {
  const verb = freePlay?.lettered?.split('(')[0];
  if (verb === undefined) return experiment;
  const { scene, setup, turns = [] } = experiment;
  const value = new RegExp(`(?<=\\bc\\d+ ${verb} )[1-9]\\b`, 'g');
  const digits = setup.flatMap((step) => (typeof step === 'string' && step.match(value)) || []);
  if (digits.length === 0) return experiment;
  return {
    ...experiment,
    scene: scene.replace(new RegExp(`\\b[${digits.join('')}]\\b`, 'g'), letterOf),
    setup: setup.map((step) => (typeof step === 'string' ? step.replace(value, letterOf) : step)),
    turns: turns.map((turn) => ({ ...turn, action: turn.action.replace(value, letterOf) })),
  };
};
