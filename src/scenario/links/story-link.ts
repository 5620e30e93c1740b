import { FREE_PLAY, scenariosOf } from '../../protocols/free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { DecodedLink } from './link.ts';
import type { ResolvedLink } from './resolve-link.ts';
import { parseSeconds } from './seconds.ts';

/** A link as it is written, and with its protocol and scenario loaded. */
export interface LoadedLink {
  readonly link: DecodedLink;
  readonly resolved: ResolvedLink;
}

const STORY_LINK = /^#\/([\w-]+)(?:\/([\w-]+)(?:\?t=(.*))?)?$/;

/**
 * Loads a link to free play or an unchanged story, which needs neither the codec nor the schema. Returns null
 * for any other link and for any problem, which `decodeLink` and `resolveLink` then explain.
 */
export const loadStoryLink = async (
  hash: string,
  loadProtocol: (id: string) => Promise<Protocol | null>,
  loadForFreePlay = loadProtocol,
): Promise<LoadedLink | null> => {
  const [, id, scenarioId = FREE_PLAY, time] = STORY_LINK.exec(hash) ?? [];
  const load = scenarioId === FREE_PLAY ? loadForFreePlay : loadProtocol;
  const protocol = id === undefined ? null : await load(id).catch(() => null);
  if (protocol === null) return null;
  // Deriving free play parses the first story.
  const entries = scenarioId === FREE_PLAY ? scenariosOf(protocol) : protocol.scenarios;
  const library = entries.find((entry) => entry.id === scenarioId);
  if (library === undefined) return null;
  const { opensAtMicros = 0, scenario } = library;
  const atMicros = time === undefined ? opensAtMicros : parseSeconds(time);
  if (atMicros === null || atMicros > scenario.untilMicros) return null;
  const position = { atMicros, eventCount: null };
  return {
    link: {
      kind: 'library',
      protocol: protocol.id,
      scenarioId,
      difference: null,
      position: time === undefined ? null : position,
    },
    resolved: { kind: 'scenario', protocol, scenario, library, tree: null, position },
  };
};
