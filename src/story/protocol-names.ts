import { findName, foldName } from './names.ts';

/** The ID and title of a protocol. */
export interface ProtocolName {
  readonly id: string;
  readonly title: string;
}

/** The customary names that follow from neither the ID nor the title. */
const ABBREVIATIONS: ReadonlyMap<string, readonly string[]> = new Map([
  ['viewstamped-replication', ['VR', 'VSR']],
  ['snapshot', ['Chandy-Lamport']],
  ['paxos', ['Basic Paxos', 'Synod']],
  ['causal-broadcast', ['CBCAST']],
  ['nakamoto', ['Bitcoin']],
]);

/** The algorithms that are a setting of a protocol. */
const VARIANTS = [
  {
    id: 'leader-election',
    setting: 'algorithm bully',
    names: ['bully', 'bully algorithm', 'bully election'],
  },
  {
    id: 'leader-election',
    setting: 'algorithm ring',
    names: ['ring', 'ring election', 'Chang-Roberts'],
  },
  { id: 'mutual-exclusion', setting: 'algorithm ring', names: ['token ring'] },
  { id: 'mutual-exclusion', setting: 'algorithm ricart-agrawala', names: ['Ricart-Agrawala'] },
  { id: 'mutual-exclusion', setting: 'algorithm maekawa', names: ['Maekawa'] },
  { id: 'clock-sync', setting: 'algorithm cristian', names: ['Cristian', 'Cristian algorithm'] },
  { id: 'clock-sync', setting: 'algorithm ntp', names: ['NTP'] },
  { id: 'clock-sync', setting: 'algorithm berkeley', names: ['Berkeley', 'Berkeley algorithm'] },
  { id: 'total-order-multicast', setting: 'algorithm isis', names: ['Isis', 'Isis algorithm'] },
] as const;

/** Finds the protocol and setting that an algorithm's name stands for. */
export const findVariant = (
  typed: string,
  protocols: readonly ProtocolName[],
): { readonly id: string; readonly setting: string } | undefined =>
  VARIANTS.find(
    ({ id, names }) =>
      protocols.some((each) => each.id === id) && findName(typed, names) !== undefined,
  );

const spellingsOf = ({ id, title }: ProtocolName): readonly string[] => {
  const withDigit = id.replace(/^two-/, '2-').replace(/^three-/, '3-');
  const initials = withDigit === id ? [] : [withDigit.replace(/-(.)[^-]*/g, '$1')];
  return [
    id,
    title,
    withDigit,
    ...initials,
    ...title.split(/[()]/),
    ...(ABBREVIATIONS.get(id) ?? []),
  ];
};

/** Finds a protocol's ID from its ID, title or abbreviation: `PBFT`, `Two-phase commit`, `3pc`. */
export const findProtocolId = (
  typed: string,
  protocols: readonly ProtocolName[],
): string | undefined =>
  (
    protocols.find(({ id }) => id === typed) ??
    protocols.find((protocol) =>
      spellingsOf(protocol).some((name) => name !== '' && foldName(name) === foldName(typed)),
    )
  )?.id;
