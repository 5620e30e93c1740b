import { revisionOf, withCode } from '../../protocols/index.ts';
import type { LibraryScenario } from '../../sim/protocol/parts/teaching.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { ENGINE_REVISION } from '../engine-revision.ts';
import { sameData } from '../schema/same-data.ts';
import { parseScenario } from '../schema/schema.ts';
import { CURRENT_VERSION } from '../schema/versions.ts';
import { withoutCopiedId } from '../stories/story-titles.ts';
import { parseTree, plainTree, type SharedTree } from './branch-tree.ts';
import { differenceBetween } from './difference.ts';
import { isName, type LinkPosition, MAXIMUM_LINK_CHARACTERS } from './link.ts';
import { type LinkFailure, linkFailure } from './link-problem.ts';
import { fitsPayload, packText } from './pack-text.ts';
import { formatSeconds } from './seconds.ts';

/** From this payload length on, a difference from a library scenario is preferred. */
const LONG_PAYLOAD_CHARACTERS = 420;

/** A story that shares no entry with so long a script would shorten its link too little to be worth compressing it again. */
const LONG_SCRIPT_ENTRIES = 100;

/** A link's hash, or the reason that the scenario cannot be encoded. */
export type EncodedLink = { readonly kind: 'link'; readonly hash: string } | LinkFailure;

/** The moment to link to, and the revision of the scenario's protocol. */
type LinkQuery = LinkPosition & { readonly revision?: number | undefined };

const queryOf = ({ atMicros, eventCount }: LinkPosition): string =>
  `?t=${formatSeconds(atMicros)}${eventCount === null ? '' : `&e=${eventCount}`}`;

/** A user's protocol may have the name of a page, which its links must not start with. */
const PAGE_NAME =
  /^(?:[sb]|compare|course|chapter|lesson|exercise|help|library|labs|(?:challenge|sweep|experiment)s?)$/;

const rootOf = (protocol: string): string =>
  isName(protocol) && !PAGE_NAME.test(protocol) ? `#/${protocol}` : '#';

/** Returns the text of a payload: a scenario, difference or tree with the revisions of its protocol and the engine. */
export const payloadText = (content: object, revision = 1): string =>
  JSON.stringify({ ...content, ...(revision !== 1 && { r: revision }), g: ENGINE_REVISION });

/**
 * Encodes a scenario and position as a hash that `decodeLink` and `resolveLink` restore. `library`
 * holds the protocol's stories. Fails if the scenario or link exceeds a limit.
 */
export const encodeLink = (
  {
    scenario,
    revision = revisionOf(scenario.protocol),
    ...position
  }: LinkQuery & { readonly scenario: Scenario },
  library: readonly LibraryScenario[],
): EncodedLink => {
  const query = withCode(queryOf(position), scenario.protocol);
  // Search lazily, because library stories are parsed on first access.
  const same = library.find((entry) => sameData(entry.scenario, scenario));
  if (same !== undefined) {
    return {
      kind: 'link',
      hash: `#/${scenario.protocol}/${same.id}${query}${position.eventCount === null || revision === 1 ? '' : `&r=${revision}`}`,
    };
  }

  const parsed = parseScenario(withoutCopiedId(library, scenario));
  if (parsed.kind === 'problem') return linkFailure('invalid', parsed.report.sentence);
  const text = payloadText(parsed.scenario, revision);
  const whole = fitsPayload(text) ? packText(text) : null;
  const candidates =
    whole === null ? [] : [`${rootOf(scenario.protocol)}/s/${CURRENT_VERSION}/${whole}${query}`];
  if (whole === null || whole.length > LONG_PAYLOAD_CHARACTERS) {
    for (const entry of library) {
      if (entry.scenario.protocol !== scenario.protocol) continue;
      const base = parseScenario(entry.scenario);
      if (base.kind === 'problem') continue;
      const changes = differenceBetween(base.scenario, parsed.scenario);
      const addedCount = changes.script?.[2].length ?? 0;
      if (addedCount > LONG_SCRIPT_ENTRIES && addedCount === scenario.script.length) continue;
      const difference = payloadText(changes, revision);
      if (!fitsPayload(difference)) continue;
      const path = `#/${scenario.protocol}/${entry.id}/${CURRENT_VERSION}/`;
      candidates.push(path + packText(difference) + query);
    }
  }
  const [hash] = candidates
    .filter((candidate) => candidate.length <= MAXIMUM_LINK_CHARACTERS)
    .sort((one, other) => one.length - other.length);
  return hash === undefined
    ? linkFailure('too-large', 'This run is too large for a link.')
    : { kind: 'link', hash };
};

/** Encodes all branches and a position as a hash. Fails if the tree or link exceeds a limit. */
export const encodeTreeLink = ({
  tree,
  ...position
}: LinkQuery & { readonly tree: SharedTree }): EncodedLink => {
  const parsed = parseTree(plainTree(tree));
  if (parsed.kind === 'problem') return linkFailure('invalid', parsed.sentence);
  const tooLarge = linkFailure('too-large', 'These branches are too large for one link.');
  const text = payloadText(plainTree(parsed.tree), position.revision);
  if (!fitsPayload(text)) return tooLarge;
  const protocol = tree.branches[0]?.scenario.protocol ?? '';
  const hash = `${rootOf(protocol)}/b/${CURRENT_VERSION}/${packText(text)}${withCode(queryOf(position), protocol)}`;
  return hash.length <= MAXIMUM_LINK_CHARACTERS ? { kind: 'link', hash } : tooLarge;
};
