import { loadProtocol } from '../../protocols/index.ts';
import { findProblems } from '../../scenario/files/find-problems.ts';
import { decodeLink, payloadText } from '../../scenario/links/link.ts';
import { packText, unpackText } from '../../scenario/links/payload.ts';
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

const loadCustom = async (path: string): Promise<LoadedChallenge | string> => {
  const link = await resolveLink(decodeLink(`#/${path}`), loadProtocol);
  if (link.kind !== 'scenario')
    return link.kind === 'problem' ? link.problem.sentence : 'This link is empty.';
  const { protocol, scenario } = link;
  const [problem] = findProblems(protocol, scenario, () => 1);
  if (problem !== undefined) return problem.sentence;
  const { status, reason } = judgeChallenge(protocol, scenario, []);
  return status === 'invalid' ? reason : { protocol, scenario };
};

/** Reads a normalised challenge link, or returns why it cannot be opened. */
export const readChallengeAddress = async (hash: string): Promise<LinkedChallenge | string> => {
  const [path = '', query] = hash.replace(/^#\/challenges?\//, '').split('?');
  const id = path.startsWith('s/') ? null : path;
  const loaded = await (id === null ? loadCustom(path) : loadChallenge(id));
  if (loaded === null)
    return unknownName(
      'challenge',
      path,
      builtInChallenges.map((each) => each.id),
    );
  if (typeof loaded === 'string') return loaded;
  const packed = new URLSearchParams(query).get('moves');
  if (packed === null) return { ...loaded, id, moves: [] };
  const moves = unpackText(packed);
  return moves.kind === 'text'
    ? { ...loaded, id, moves: moves.text.split('\n') }
    : 'The moves in this link are damaged. Copy the whole link and try again.';
};
