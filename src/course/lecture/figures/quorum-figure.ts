import { formatCount } from '../../../kit/presentation/words.ts';
import { excerpt } from '../../../text/characters.ts';
import { CourseError } from '../../course.ts';

interface Quorum {
  readonly name: string;
  readonly size: number;
  /** The text on its bar: `W = 2`. */
  readonly label: string;
}

/** Two quorums that share as few servers as possible. */
export interface QuorumFigure {
  readonly kind: 'quorums';
  readonly serverCount: number;
  readonly quorums: readonly [Quorum, Quorum];
  /** Says whether they must overlap. */
  readonly conclusion: string;
  readonly description: string;
}

/** More servers would not be legible in one row. */
const MAX_SERVERS = 10;
const MAX_NAME_CHARACTERS = 40;

const HELP =
  'Write "quorums N=3 W=2 R=2", "quorums N=5" for two majorities, or your own names, as in: quorums N=5 "Stored" 3 "Voted" 3.';
const SIZE = /(?:\b([nrw])|"([^"]+)"|'(.+?)') ?[=:]? ?(\d{1,6})(?![\w]|\.\d)/gi;

const readQuorums = (text: string): Pick<QuorumFigure, 'quorums' | 'serverCount'> => {
  const stray = text.replace(SIZE, ' ').replace(/[,;.]|\band\b/gi, ' ');
  if (stray.trim() !== '') throw new CourseError(`Unexpected ${excerpt(stray.trim())}. ${HELP}`);
  const sizes = [...text.matchAll(SIZE)].map(([, letter, double, single, size]) => ({
    letter: letter?.toUpperCase() ?? '?',
    name: (double ?? single ?? '').trim(),
    size: Number(size),
  }));
  const sizeOf = (wanted: string): number =>
    sizes.find(({ letter }) => letter === wanted)?.size ?? 0;
  const serverCount = sizeOf('N');
  const named = (name: string, size: number): Quorum => ({
    name,
    size,
    label: `${size} of ${serverCount}`,
  });
  const letters = sizes.map(({ letter }) => letter);
  const [first, second] = sizes.filter(({ letter }) => letter === '?');
  const majority = Math.floor(serverCount / 2) + 1;
  switch (letters.toSorted().join('')) {
    case 'N':
      return {
        serverCount,
        quorums: [named('One majority', majority), named('Another majority', majority)],
      };
    case 'NRW':
      return {
        serverCount,
        quorums: [
          { name: 'Write quorum', size: sizeOf('W'), label: `W = ${sizeOf('W')}` },
          { name: 'Read quorum', size: sizeOf('R'), label: `R = ${sizeOf('R')}` },
        ],
      };
    case '??N':
      if (first && second)
        return {
          serverCount,
          quorums: [named(first.name, first.size), named(second.name, second.size)],
        };
  }
  throw new CourseError(`Give N once, and either both quorums or neither. ${HELP}`);
};

/** Reads what follows `figure: quorums`. Throws a `CourseError`. */
export const readQuorumFigure = (text: string): QuorumFigure => {
  const { quorums, serverCount } = readQuorums(text);
  if (serverCount < 1 || serverCount > MAX_SERVERS)
    throw new CourseError(`A slide can draw 1 to ${MAX_SERVERS} servers. Choose another N.`);
  for (const { name, size } of quorums) {
    if (name.length > MAX_NAME_CHARACTERS)
      throw new CourseError(`Shorten ${excerpt(name)} to ${MAX_NAME_CHARACTERS} characters.`);
    if (size < 1 || size > serverCount)
      throw new CourseError(
        `${excerpt(name)} cannot have ${size} of ${formatCount(serverCount, 'server')}. Choose a size from 1 to ${serverCount}.`,
      );
  }
  const [first, second] = quorums;
  const sum = `${first.size} + ${second.size}`;
  const sharedCount = first.size + second.size - serverCount;
  const conclusion =
    sharedCount > 0
      ? `${sum} > ${serverCount}, so they share at least ${formatCount(sharedCount, 'server')}.`
      : `${sum} ≤ ${serverCount}, so they need not overlap.`;
  const members = (from: number, size: number): string =>
    size === 1 ? `n${from}` : `n${from} ${size === 2 ? 'and' : 'to'} n${from + size - 1}`;
  const description = `Two quorums of ${formatCount(serverCount, 'server')}. ${first.name}: ${members(1, first.size)}. ${second.name}: ${members(serverCount - second.size + 1, second.size)}. ${conclusion}`;
  return { kind: 'quorums', serverCount, quorums, conclusion, description };
};
