import { loadProtocol } from '../../protocols/index.ts';
import { withCurrentEngine } from '../../scenario/engine-revision.ts';
import { findProblems } from '../../scenario/files/find-problems.ts';
import { payloadText } from '../../scenario/links/encode-link.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { packText } from '../../scenario/links/pack-text.ts';
import { unpackText } from '../../scenario/links/payload.ts';
import { resolveLink } from '../../scenario/links/resolve-link.ts';
import { CURRENT_VERSION } from '../../scenario/schema/versions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { unknownName } from '../../story/names.ts';
import { builtInChallenges } from './entries.ts';
import { judgeChallenge } from './judge.ts';
import { type LoadedChallenge, loadChallenge } from './library.ts';

/** The content of a challenge link. */
export interface LinkedChallenge extends LoadedChallenge {
  /** The ID of a built-in challenge, or null if the link holds its own. */
  readonly id: string | null;
  readonly moves: readonly string[];
  /** Set if the link predates the engine's revisions, so that earlier releases played it under the first. */
  readonly predatesRevisions?: boolean;
}

/** Returns the end of a challenge's link that holds some moves. */
export const movesQuery = (moves: readonly string[]): string =>
  moves.length === 0 ? '' : `?moves=${packText(moves.join('\n'))}`;

/** Returns the link to a built-in challenge or a scenario's own, after the given moves. The latter needs its protocol's revision. */
export const challengeAddress = (
  source: string | Scenario,
  moves: readonly string[] = [],
  revision?: number,
): string => {
  const path =
    typeof source === 'string'
      ? source
      : `s/${CURRENT_VERSION}/${packText(payloadText(source, revision))}`;
  return `#/challenge/${path}${movesQuery(moves)}`;
};

/** Whether a link's payload states no revision of the engine. */
const statesNoEngine = (path: string): boolean => {
  const unpacked = unpackText(path.slice(path.lastIndexOf('/') + 1));
  const { g, engineRevision } = unpacked.kind === 'text' ? JSON.parse(unpacked.text) : { g: 0 };
  return g === undefined && engineRevision === undefined;
};

/** Loads the challenge in a link. Its moves replay as they were recorded, and a new attempt gets the current engine. */
const loadCustom = async (
  path: string,
  hasMoves: boolean,
): Promise<Omit<LinkedChallenge, 'id' | 'moves'> | string> => {
  const link = await resolveLink(decodeLink(`#/${path}`), loadProtocol);
  if (link.kind !== 'scenario')
    return link.kind === 'problem' ? link.problem.sentence : 'This link is empty.';
  const { protocol, scenario } = link;
  const [problem] = findProblems(protocol, scenario, () => 1);
  if (problem !== undefined) return problem.sentence;
  const { status, reason } = judgeChallenge(protocol, scenario, []);
  if (status === 'invalid') return reason;
  if (hasMoves || scenario.engineRevision === undefined || !statesNoEngine(path))
    return { protocol, scenario };
  const current = withCurrentEngine(scenario);
  // The author's own script may apply only under the engine that it was written for.
  return judgeChallenge(protocol, current, []).status === status
    ? { protocol, scenario: current, predatesRevisions: true }
    : { protocol, scenario };
};

/** Reads a normalised challenge link, or returns why it cannot be opened. */
export const readChallengeAddress = async (hash: string): Promise<LinkedChallenge | string> => {
  const [path = '', query] = hash.replace(/^#\/challenges?\//, '').split('?');
  const id = path.startsWith('s/') ? null : path;
  const packed = new URLSearchParams(query).get('moves');
  const loaded = await (id === null ? loadCustom(path, packed !== null) : loadChallenge(id));
  if (loaded === null)
    return unknownName(
      'challenge',
      path,
      builtInChallenges.map((each) => each.id),
    );
  if (typeof loaded === 'string') return loaded;
  if (packed === null) return { ...loaded, id, moves: [] };
  const moves = unpackText(packed);
  return moves.kind === 'text'
    ? { ...loaded, id, moves: moves.text.split('\n') }
    : 'The moves in this link are damaged. Copy the whole link and try again.';
};
