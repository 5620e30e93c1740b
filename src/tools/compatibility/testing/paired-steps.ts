import { openComparison } from '../../../session/comparison/open-comparison.ts';
import { resolveLinkedRun } from '../../../session/lecture/last-run.ts';
import { pinOf } from './run-pin.ts';

/** Opens a link to two runs as a stored slide does. Returns each run's pin, and both runs' times at each step. */
export const pinPairedLink = async (
  link: string,
): Promise<{ readonly runs: readonly string[]; readonly steps: readonly string[] }> => {
  const { position, protocol, tree } = await resolveLinkedRun(link);
  const [one, other] =
    tree?.branches.map(({ name, scenario }) => ({ label: name, scenario })) ?? [];
  if (!one || !other) throw new Error(`${link} does not hold two runs.`);
  const { player, summary } = await openComparison({
    protocol,
    title: '',
    about: '',
    sides: [one, other],
    untilMicros: position.atMicros,
  });
  if (player === null) throw new Error(summary);
  return {
    runs: [one, other].map(({ scenario }) => pinOf({ protocol, scenario })),
    steps: player.steps.map((step) => step.map(({ atMicros }) => atMicros).join(' ')),
  };
};
