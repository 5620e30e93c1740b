import { formatList } from '../../kit/presentation/words.ts';
import { formatRegion } from '../../sim/scenario/regions.ts';
import { modesOfDesign, OFFERS } from './offers.ts';
import type { Design } from './problem.ts';

/** Describes a design in a line: `Raft in Virginia and Dublin (Reads through the log)`. Servers are in their order. */
export const describeDesign = (design: Design): string => {
  const modes = modesOfDesign(design).map(
    ({ label, value, values }) => `${label} ${values.find((each) => each.value === value)?.label}`,
  );
  const { roles, title } = OFFERS[design.protocol];
  const leader = design.servers.find((each) => each === design.leader) ?? design.servers[0] ?? '';
  const details = roles === 'leader' ? [...modes, `Leader in ${formatRegion(leader)}`] : modes;
  return `${title} in ${formatList(design.servers.map(formatRegion))} (${details.join('; ')})`;
};
