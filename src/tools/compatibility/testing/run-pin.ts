import { differenceBetween } from '../../../scenario/links/difference.ts';
import { Run } from '../../../sim/run/run.ts';

/** Returns a scenario's checksum and its fingerprint after five seconds. The checksum covers settings that a quiet run never uses. */
export const pinOf = ({ protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>): string => {
  const run = Run.start(protocol, scenario, { monitors: false });
  run.advanceTo(5_000_000);
  return `${differenceBetween(scenario, scenario).of} ${run.fingerprint()}`;
};
