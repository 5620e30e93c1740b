import { loadPair } from '../../../narration/pairs/prepared.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { differenceBetween } from '../../../scenario/links/difference.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import { resolveLink } from '../../../scenario/links/resolve-link.ts';
import { hasSecondCluster } from '../../../scenario/links/view.ts';
import { findPreparedPair } from '../../../scenario/prepared-pairs.ts';
import { loadPresetLink } from '../../../session/free-play/preset.ts';
import { Run } from '../../../sim/run/run.ts';

/** Returns a scenario's checksum and its fingerprint after five seconds. The checksum covers settings that a quiet run never uses. */
export const pinOf = ({ protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>): string => {
  const run = Run.start(protocol, scenario, { monitors: false });
  run.advanceTo(5_000_000);
  return `${differenceBetween(scenario, scenario).of} ${run.fingerprint()}`;
};

type Setup = Pick<Run, 'protocol' | 'scenario'>;

const openLink = async (link: string): Promise<readonly Setup[]> => {
  if (hasSecondCluster(link) || findPreparedPair(link)) {
    const pair = await loadPair(link, loadProtocol);
    if (pair.kind === 'scenario') return [pair, pair.secondCluster];
  } else if (/[?&](try|system)=/.test(link)) {
    const preset = await loadPresetLink(link, loadProtocol);
    if (typeof preset === 'object' && preset !== null) return [preset];
  } else {
    const resolved = await resolveLink(decodeLink(link), loadProtocol);
    if (resolved.kind === 'scenario') return [resolved];
  }
  throw new Error(`${link} opens no run.`);
};

/** Returns the pin of each run that a link opens, and its fingerprint five seconds after its last action. */
export const pinsOfLink = async (link: string): Promise<string> =>
  (await openLink(link))
    .map(({ protocol, scenario }) => {
      const run = Run.start(protocol, scenario, { monitors: false });
      const lastMicros = scenario.script.at(-1)?.atMicros ?? 0;
      run.advanceTo(Math.min(scenario.untilMicros, lastMicros + 5_000_000));
      return `${pinOf({ protocol, scenario })} ${run.fingerprint()}`;
    })
    .join(' | ');
