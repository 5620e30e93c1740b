import { formatInteger } from '../../kit/presentation/words.ts';
import { protocols } from '../../protocols/index.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { findProtocolId } from '../../story/protocol-names.ts';
import { decodeEngineRevision, ENGINE_REVISION, restoreEngine } from '../engine-revision.ts';
import { findUnsafeValue } from '../schema/plain.ts';
import type { ScenarioReport } from '../schema/report.ts';
import { parseScenario } from '../schema/schema.ts';
import { CURRENT_VERSION, OLDEST_DIFFERENCE_VERSION, upgrade } from '../schema/versions.ts';
import { uncapitalised } from '../wording.ts';
import { parseTree, type SharedTree } from './branch-tree.ts';
import { type LibraryScenarioChanges, parseDifference } from './difference.ts';
import { type LinkFailure, libraryChanged, linkFailure } from './link-problem.ts';
import { salvageQuery } from './link-query.ts';
import { normalizeLink } from './link-text.ts';
import { unpackText } from './payload.ts';
import { parseSeconds } from './seconds.ts';

/*
 * The hash of the page's URL selects a run and a position in it:
 *
 *     #/raft/figure-8?t=0.43               a library scenario
 *     #/raft/figure-8/2/<payload>?t=0.43   a modified library scenario
 *     #/raft/s/2/<payload>?t=0.43          any scenario, in full
 *     #/raft/b/2/<payload>?t=0.43          several named branches of a run
 *
 * Before `s` and `b` the protocol is optional: it lets a reader, and the page's first script, see what is coming.
 * The number before a payload is the version of the scenario format. `t` is in virtual seconds. The
 * optional `e` is an event count, for a position between two simultaneous events. `r` is the
 * revision of the protocol, 1 if it is missing. It is a key of the payload, under the checksum; earlier
 * releases put it in the query. Library stories are corrected with their protocol and need `r` only with `e`.
 * The payload's key `g` is the revision of the engine, 1 if it is missing. A scenario in it may state its own.
 */

/** The maximum length of a link's hash. */
export const MAXIMUM_LINK_CHARACTERS = 65_536;

/**
 * A position in a run. `eventCount` distinguishes simultaneous events; null means after all of
 * them.
 */
export interface LinkPosition {
  readonly atMicros: Micros;
  readonly eventCount: number | null;
}

/** A parsed link, before its protocol is loaded. `position` is null if the link has no time. */
export type DecodedLink =
  | { readonly kind: 'empty' }
  | {
      readonly kind: 'library';
      readonly protocol: string;
      /** Null for the protocol's first scenario. */
      readonly scenarioId: string | null;
      /** The changes to that scenario; null if there are none. */
      readonly difference: LibraryScenarioChanges | null;
      readonly position: LinkPosition | null;
      readonly revision?: number;
      /** The revision of the engine for those changes, unless it is the current one. */
      readonly engineRevision?: number;
    }
  | {
      readonly kind: 'scenario';
      readonly scenario: Scenario;
      readonly position: LinkPosition | null;
      readonly revision?: number;
    }
  | {
      readonly kind: 'tree';
      readonly tree: SharedTree;
      readonly position: LinkPosition | null;
      readonly revision?: number;
    }
  | LinkFailure;

const damaged = (how: string, detail?: string): LinkFailure =>
  linkFailure('garbled', `This link is damaged: ${how}.`, detail);

const invalid = (report: ScenarioReport): LinkFailure =>
  linkFailure('invalid', `This link cannot be opened: ${uncapitalised(report.sentence)}`);

const endsEarly = linkFailure(
  'truncated',
  'This link is truncated. Copy the whole link and try again.',
);

const ELLIPSIS = /(?:…|\.{3})$/;

const parsePosition = (query: string): LinkPosition | null | LinkFailure => {
  const parameters = new URLSearchParams(query);
  const t = parameters.get('t');
  const e = parameters.get('e');
  if (!/^[1-9]\d{0,5}$/.test(parameters.get('r') ?? '1'))
    return damaged('its r must be a revision number such as 2');
  if (t === null && e === null) return null;
  const atMicros = t === null ? null : parseSeconds(t);
  if (atMicros === null) {
    return damaged('its t must be a number of seconds such as 1.284, with at most six decimals');
  }
  if (e !== null && !/^\d{1,9}$/.test(e)) {
    return damaged('its e must be a number of events such as 1234');
  }
  return { atMicros, eventCount: e === null ? null : Number(e) };
};

interface Payload {
  readonly kind: 'payload';
  readonly version: number;
  readonly json: unknown;
  readonly origin: { readonly revision?: number };
  readonly engineRevision: number;
}

const isRevision = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= 999_999;

/** Parses the version and payload at the end of a link's path. The resulting JSON is plain data. */
const parsePayload = ([versionText, packed]: readonly string[]): Payload | LinkFailure => {
  if (!versionText) return endsEarly;
  if (!/^[1-9]\d{0,5}$/.test(versionText)) {
    return damaged('its format version must be a number such as 1');
  }
  const version = Number(versionText);
  if (version > CURRENT_VERSION) {
    return linkFailure(
      'newer-version',
      `This link was made by a newer version of Quorate (format ${version}; this version supports ${CURRENT_VERSION}). Reload the page to update.`,
    );
  }
  if (!packed) return endsEarly;
  const unpacked = unpackText(packed);
  switch (unpacked.kind) {
    case 'truncated':
      return endsEarly;
    case 'garbled':
      return ELLIPSIS.test(packed)
        ? endsEarly
        : damaged('some of its characters have been changed');
    case 'too-large':
      return linkFailure('too-large', 'This link contains a run that exceeds the size limit.');
    case 'text':
      break;
  }
  let json: unknown;
  try {
    json = JSON.parse(unpacked.text);
  } catch (error) {
    return damaged('its content is not JSON', String(error));
  }
  const unplain = findUnsafeValue(json);
  if (unplain !== null) return invalid(unplain);
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    return { kind: 'payload', version, json, origin: {}, engineRevision: decodeEngineRevision() };
  const {
    g: engineRevision = decodeEngineRevision(),
    r: revision,
    ...content
  }: Record<string, unknown> = { ...json };
  if (!isRevision(engineRevision)) return damaged('its g must be a revision number such as 2');
  if (revision !== undefined && !isRevision(revision))
    return damaged('its r must be a revision number such as 2');
  const origin = revision === undefined ? {} : { revision };
  return { kind: 'payload', version, json: content, origin, engineRevision };
};

const decodeWhole = (segments: readonly string[], position: LinkPosition | null): DecodedLink => {
  const payload = parsePayload(segments);
  if (payload.kind === 'problem') return payload;
  const parsed = parseScenario(upgrade(payload.json, payload.version));
  return parsed.kind === 'problem'
    ? invalid(parsed.report)
    : {
        kind: 'scenario',
        scenario: restoreEngine(parsed.scenario, payload.engineRevision),
        position,
        ...payload.origin,
      };
};

const decodeTree = (segments: readonly string[], position: LinkPosition | null): DecodedLink => {
  const payload = parsePayload(segments);
  if (payload.kind === 'problem') return payload;
  const parsed = parseTree(payload.json, payload.version);
  if (parsed.kind === 'problem')
    return linkFailure('invalid', `This link cannot be opened: ${uncapitalised(parsed.sentence)}`);
  // Branches share their past, so one engine runs them all.
  const engineRevision = parsed.tree.branches
    .map(({ scenario }) => restoreEngine(scenario, payload.engineRevision).engineRevision)
    .find(Boolean);
  const branches = parsed.tree.branches.map((branch) =>
    engineRevision && payload.engineRevision !== ENGINE_REVISION
      ? { ...branch, scenario: { engineRevision, ...branch.scenario } }
      : branch,
  );
  return { kind: 'tree', tree: { ...parsed.tree, branches }, position, ...payload.origin };
};

const NO_ADDRESS = 'the part after # is not a Quorate address';

/** Whether a text can name a protocol or a story in a link. */
export const isName = (text: string): boolean =>
  text.length <= 64 && /^[a-z0-9]+(-[a-z0-9]+)*$/.test(text);

/** Decodes a link to a library story, which may carry changes to it. */
const decodeLibrary = (
  protocolName: string,
  [scenarioId = '', ...segments]: readonly string[],
  position: LinkPosition | null,
): DecodedLink => {
  const protocol = findProtocolId(protocolName, protocols) ?? protocolName;
  if (!isName(protocolName)) return damaged(NO_ADDRESS);
  if (scenarioId === '') {
    return { kind: 'library', protocol, scenarioId: null, difference: null, position };
  }
  if (!isName(scenarioId)) return damaged(NO_ADDRESS);
  const unchanged = { kind: 'library', protocol, scenarioId, difference: null, position } as const;
  if (segments.length === 0) return unchanged;
  const payload = parsePayload(segments);
  if (payload.kind === 'problem') return payload;
  if (payload.version < OLDEST_DIFFERENCE_VERSION) return libraryChanged(protocol, scenarioId);
  const difference = parseDifference(payload.json);
  // A user's story may be called `s` or `b`, so the payload decides.
  if (difference === null && scenarioId === 's') return decodeWhole(segments, position);
  if (difference === null && scenarioId === 'b') return decodeTree(segments, position);
  const { engineRevision, origin } = payload;
  return difference === null
    ? linkFailure('invalid', 'This link does not say how its run differs from the library.')
    : {
        ...unchanged,
        difference,
        ...origin,
        ...(engineRevision !== ENGINE_REVISION && { engineRevision }),
      };
};

/**
 * Parses a link: a hash with or without its `#`, or a full URL. Never throws, and the work is
 * bounded by `MAXIMUM_LINK_CHARACTERS`. `resolveLink` checks that its protocol and scenario exist.
 */
export const decodeLink = (link: string): DecodedLink => {
  const encoded = link.slice(link.indexOf('#') + 1).trim();
  if (encoded.length > MAXIMUM_LINK_CHARACTERS) {
    return linkFailure(
      'too-large',
      `This link exceeds the limit of ${formatInteger(MAXIMUM_LINK_CHARACTERS)} characters.`,
    );
  }
  const hash = normalizeLink(link).slice(1);
  if (hash === '' || hash === '/') return { kind: 'empty' };
  const [path = '', typedQuery = ''] = hash.split('?');
  // The checksum decides whether a link with a payload is whole.
  const hasPayload = path.split('/').length > 3;
  if (!hasPayload && /%(?![\da-f]{2})/i.test(hash))
    return damaged('it contains an invalid percent sign');
  if (!hasPayload && ELLIPSIS.test(hash)) return endsEarly;
  const query = hasPayload ? salvageQuery(typedQuery).query : typedQuery;
  const position = parsePosition(query);
  if (position !== null && 'problem' in position) return position;
  const [before, first = '', ...segments] = path.split('/');
  if (before !== '') return damaged(NO_ADDRESS);
  const decode = first === 's' ? decodeWhole : decodeTree;
  const decoded =
    first === 's' || first === 'b'
      ? decode(segments, position)
      : decodeLibrary(first, segments, position);
  const revision = new URLSearchParams(query).get('r');
  return revision !== null && 'position' in decoded
    ? { revision: Number(revision), ...decoded }
    : decoded;
};
