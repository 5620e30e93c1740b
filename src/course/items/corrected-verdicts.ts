import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isUserProtocol } from '../../sim/protocol/state-changes.ts';

/** The properties whose verdict a release has corrected, each with the latest such release. */
const CORRECTIONS: ReadonlyMap<string, string> = new Map([
  ['no-lost-writes', '1.8.0'],
  ['dynamo/w-have-it', '2.0.0'],
]);

/** The later corrections that concern only a user's protocol. */
const USER_CORRECTIONS: ReadonlyMap<string, string> = new Map([['no-lost-writes', '2.1.0']]);

/** Turns `1.10.0` into a text that sorts after that of `1.9.0`. */
const toSortKey = (release: string): string =>
  release.replace(/\d+/g, (digits) => digits.padStart(6, '0'));

/** Returns a protocol that is judged as by the release `savedBy`, or undefined if that release's verdict cannot be imitated. */
export const asJudgedBy = (protocol: Protocol, savedBy = '0'): Protocol | undefined => {
  const former = { ...protocol, ignoresCrashedLeaders: true };
  return isUserProtocol(protocol) || toSortKey(savedBy) < toSortKey('1.6.0') ? undefined : former;
};

/**
 * Returns the release that last corrected a property's verdict in a protocol, if it is later than `savedBy`.
 * Work that names no release is older than every correction.
 */
export const findCorrection = (
  protocol: Protocol,
  property: string,
  savedBy = '0',
): string | undefined => {
  const release =
    (isUserProtocol(protocol) ? USER_CORRECTIONS.get(property) : undefined) ??
    CORRECTIONS.get(property);
  return release !== undefined && toSortKey(savedBy) < toSortKey(release) ? release : undefined;
};
