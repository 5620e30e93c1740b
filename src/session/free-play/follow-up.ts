import { chapterOf } from '../../course/chapters/protocols.ts';
import { pairAddress, preparedPairsOf } from '../../scenario/prepared-pairs.ts';
import type { FreePlayNextStep } from './step.ts';

/**
 * The ID of the first challenge of each protocol that has no prepared pair. They are repeated here because the full
 * list of challenges is too large for the page's first load.
 */
const CHALLENGES: ReadonlyMap<string, string> = new Map([
  ['abd', 'new-then-old'],
  ['byzantine-generals', 'three-generals'],
  ['causal-broadcast', 'effect-before-cause'],
  ['chain-replication', 'dirty-chain-read'],
  ['concurrency-control', 'write-skew'],
  ['leases', 'expired-lease'],
  ['paxos', 'duelling-proposers'],
  ['pbft', 'two-traitors'],
  ['send-to-all', 'diverging-replicas'],
  ['snapshot', 'inconsistent-snapshot'],
  ['three-phase-commit', 'split-decision'],
  ['two-generals', 'attack-alone'],
  ['two-phase-commit', 'blocked-commit'],
]);

/**
 * Returns the follow-up that ends a protocol's free play: a link to its prepared pair, or else its challenge, or else
 * its chapter.
 */
export const followUpActivityOf = (protocol: string): FreePlayNextStep | null => {
  const pair = preparedPairsOf(protocol).find(({ protocols }) => protocols[0] === protocol);
  if (pair) return { kind: 'pair', name: pair.title, address: pairAddress(pair) };
  const challenge = CHALLENGES.get(protocol);
  if (challenge) return { kind: 'puzzle', address: `#/challenge/${challenge}` };
  const chapter = chapterOf(protocol);
  return chapter ? { kind: 'chapter', address: `#/chapter/${chapter}` } : null;
};
