import type { Monitor } from './monitor.ts';
import type { LibraryScenario } from './parts/teaching.ts';
import type { DefinedProtocol, Protocol, ReleasedMembers } from './protocol.ts';

/** The renamed members of `Protocol`, with the names that released programs use. */
const RELEASED_NAMES = {
  unsupported: 'cannotServe',
  readsReturn: 'readsTell',
  defaultWrite: 'usualWrite',
  adminActions: 'administers',
  neighbours: 'neighboursOf',
  leader: 'leaderAmong',
  replicaFields: 'replicaRestsOn',
  replicaContent: 'replicaOf',
  replicaMembers: 'copiesAmong',
  tolerates: 'bearsTraitors',
} as const satisfies Partial<Record<keyof Protocol, keyof ReleasedMembers>>;

type Renamed = keyof typeof RELEASED_NAMES;
const RENAMED = Object.keys(RELEASED_NAMES) as readonly Renamed[];

/**
 * The key of the values that both names last shared. A spread copies it, which shows which name was
 * overridden in `{ ...raft, bearsTraitors }`. It is registered because a bundle may hold its own kit.
 */
const SHARED = Symbol.for('quorate.sharedMembers');
type Members = Partial<Protocol> & { readonly [SHARED]?: Partial<Pick<Protocol, Renamed>> };

/**
 * Gives each renamed member the same value under its current and its released name. If they differ,
 * the one that was overridden wins. Returns the protocol itself if there is nothing to change.
 */
export const withBothNames = <Given extends Partial<Protocol>>(protocol: Given): Given => {
  const members: Members = protocol;
  const shared = members[SHARED] ?? {};
  const isUnchanged = (name: Renamed, key: keyof Protocol) => members[key] === shared[name];
  if (RENAMED.every((name) => isUnchanged(name, name) && isUnchanged(name, RELEASED_NAMES[name])))
    return protocol;
  const values: Record<string, unknown> = {};
  for (const name of RENAMED) {
    const released = RELEASED_NAMES[name];
    const value = members[isUnchanged(name, released) ? name : released];
    if (value === undefined && shared[name] === undefined) continue;
    values[name] = value;
    values[released] = value;
  }
  return { ...protocol, ...values, [SHARED]: values };
};

const lacksReleasedName = ({ detectsLostWrites, tellsOfLoss }: Monitor): boolean =>
  detectsLostWrites === true && tellsOfLoss === undefined;

const isComplete = (protocol: Protocol): protocol is DefinedProtocol =>
  (protocol.ruleScenarios === undefined || protocol.loadRuleScenarios !== undefined) &&
  (protocol.checkTimeouts === undefined || protocol.checkParameters !== undefined) &&
  protocol.storyWords?.deeds !== undefined &&
  Object.keys(protocol.storyWords.actions ?? {}).every(
    (verb) => protocol.storyWords?.deeds?.[verb] !== undefined,
  ) &&
  !protocol.monitors.some(lacksReleasedName);

/** Like `withBothNames`, and also fills in `loadRuleScenarios`, `checkParameters`, `storyWords.deeds` and each monitor's `tellsOfLoss`. */
export const withReleasedMembers = (given: Protocol): DefinedProtocol => {
  const protocol = withBothNames(given);
  if (isComplete(protocol)) return protocol;
  const { monitors, ruleScenarios, storyWords = { settings: {} } } = protocol;
  return {
    ...(ruleScenarios && { loadRuleScenarios: async () => ruleScenarios() }),
    ...(protocol.checkTimeouts && { checkParameters: () => null }),
    ...protocol,
    storyWords: { ...storyWords, deeds: { ...storyWords.deeds, ...storyWords.actions } },
    monitors: monitors.map((monitor) =>
      lacksReleasedName(monitor) ? { ...monitor, tellsOfLoss: true } : monitor,
    ),
  };
};

/** Returns whether an entry was built from a copy of another story. It avoids the getter that parses a story. */
const hasCopiedId = (entry: LibraryScenario): boolean =>
  (Object.getOwnPropertyDescriptor(entry, 'scenario')?.value?.story ?? entry.id) !== entry.id;

const withOwnStoryIds = (protocol: Protocol): Protocol =>
  protocol.scenarios.some(hasCopiedId)
    ? {
        ...protocol,
        scenarios: protocol.scenarios.map((entry) =>
          hasCopiedId(entry)
            ? { ...entry, scenario: { ...entry.scenario, story: entry.id } }
            : entry,
        ),
      }
    : protocol;

/** Like `withReleasedMembers`, and also gives `ruleScenarios` to a protocol that has only `loadRuleScenarios`. */
export const withLoadedMembers = async (given: Protocol): Promise<DefinedProtocol> => {
  const loaded = given.ruleScenarios === undefined ? await given.loadRuleScenarios?.() : undefined;
  return withReleasedMembers(
    withOwnStoryIds(loaded ? { ...given, ruleScenarios: () => loaded } : given),
  );
};
