import { spellNumber } from '../../kit/presentation/why-not.ts';
import { formatList } from '../../kit/presentation/words.ts';
import { formatRegion } from '../../sim/scenario/regions.ts';
import { DESIGN_OPTIONS, modesOfDesign, rolesOf } from './design-options.ts';
import type { LearnerDesign } from './problem.ts';

/** Says where the servers are. Where their order decides their roles, only neighbours are counted together. */
const describePlacement = (servers: LearnerDesign['servers'], keepsOrder: boolean): string => {
  const groups: { readonly region: string; count: number }[] = [];
  for (const region of servers.map(formatRegion)) {
    const group = (keepsOrder ? groups.slice(-1) : groups).find((each) => each.region === region);
    if (group) group.count += 1;
    else groups.push({ region, count: 1 });
  }
  if (new Set(servers).size === servers.length)
    return `in ${formatList(groups.map(({ region }) => region))}`;
  const counts = groups.map(({ count, region }, index) => {
    const noun = count === 1 ? ' server' : ' servers';
    return `${spellNumber(count)}${index === 0 ? noun : ''} in ${region}`;
  });
  return `with ${formatList(counts)}`;
};

/** Describes a design in a line: `Raft with three servers in Virginia and two in Dublin (Reads through the log)`. */
export const describeDesign = (design: LearnerDesign): string => {
  const modes = modesOfDesign(design).map(
    ({ label, value, values }) => `${label} ${values.find((each) => each.value === value)?.label}`,
  );
  const [{ title }, roles] = [DESIGN_OPTIONS[design.protocol], rolesOf(design)];
  const leader = design.servers.find((each) => each === design.leader) ?? design.servers[0] ?? '';
  const details = roles === 'leader' ? [...modes, `Leader in ${formatRegion(leader)}`] : modes;
  return `${title} ${describePlacement(design.servers, roles === 'order' || roles === 'ring')} (${details.join('; ')})`;
};
