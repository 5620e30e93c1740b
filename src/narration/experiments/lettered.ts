import type { FreePlayExperiment } from '../../sim/protocol/free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

const letterOf = (digit: string): string => 'ABCDEFGHI'.charAt(Number(digit) - 1);

/**
 * Returns an experiment whose setup sends A and B for 1 and 2, if its protocol asks for letters, or else the same object.
 * The written numbers remain for its address, which must keep its run.
 */
export const withLetteredSetup = (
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
