import {
  countingCases,
  coverageChecks,
  Deadline,
  defineProperties,
  type FactSources,
  formatDuration,
  formatList,
  formatWithVerb,
  keyPlace,
  type Micros,
  type Monitor,
  type MonitorSetup,
  milliseconds,
  monitorsOf,
  type NodeId,
  type NodeState,
  ofKind,
  operationIdOf,
  responseLiveness,
  stableFacts,
  violation,
} from '../../../kit/internal.ts';
import { dynamoNode } from '../algorithm/dynamo.ts';
import { isRead, quorumSize } from '../algorithm/quorum.ts';
import { type Request, replicasOf, type Server } from '../algorithm/replica.ts';
import { ringOf } from '../algorithm/ring.ts';
import {
  type Dot,
  digestOf,
  emptyItem,
  formatDot,
  type Item,
  includes,
  isSameDot,
  union,
  type Version,
  type VersionVector,
  without,
} from '../algorithm/versions.ts';
import { cite, type Parameters } from '../paper.ts';

const properties = defineProperties('dynamo', cite, {
  'one-dot-one-value': {
    cases: { noun: 'stored item' },
    title: 'Dots are unique',
    isInternal: true,
    section: 'Preguiça et al., versions and their dots',
    claim: 'No two values of a key ever have the same dot.',
  },
  'only-what-was-read-goes': {
    cases: { noun: 'updated item' },
    title: 'No lost updates',
    section: 'section 4.4',
    claim:
      'A node discards a version only if a later write had that version in its causal context, or if it is an expired tombstone.',
  },
  'no-false-sibling': {
    cases: { noun: 'stored item' },
    title: 'No false siblings',
    isInternal: true,
    section: 'Preguiça et al., versions and their dots',
    claim: 'A replica never keeps two versions as siblings if one descends from the other.',
  },
  'w-have-it': {
    cases: { noun: 'completed write' },
    title: 'Acknowledged writes have W copies',
    isInternal: true,
    section: 'section 4.5',
    claim:
      'A write is acknowledged only after W distinct nodes, including fallback nodes, have stored it.',
  },
  'deleted-stays-deleted': {
    cases: { noun: 'stored deletion' },
    title: 'Deleted values stay deleted',
    section: 'Cassandra, tombstones',
    claim: 'A value never reappears on a replica that has deleted it.',
  },
  'homes-agree': {
    title: 'Replicas of each key converge',
    section: 'section 4.7',
    claim:
      'Once all nodes are connected and writes to a key stop, its N replicas store the same versions within a bounded time.',
  },
  'somebody-can-be-served': {
    title: 'Availability',
    section: 'section 4.6',
    claim: 'A node that can reach a read quorum and a write quorum replies to every request.',
  },
});

type Fact =
  /** A coordinator created a version with this causal context. */
  | {
      readonly kind: 'taken';
      readonly node: NodeId;
      readonly key: string;
      readonly operationId: string;
      readonly dot: Dot;
      readonly context: VersionVector;
    }
  /** A node's copy or hint changed. */
  | {
      readonly kind: 'stored';
      readonly node: NodeId;
      readonly key: string;
      readonly isHint: boolean;
      readonly before: Item;
      readonly after: Item;
    }
  /** A server has answered a client. */
  | {
      readonly kind: 'ended';
      readonly node: NodeId;
      readonly request: Request;
      /** Set for a delete without a tombstone, which a node stores by erasing the key. */
      readonly isErasure: boolean;
    };

const storedIn = (node: NodeId, before: Server | null, after: Server): readonly Fact[] => {
  const facts: Fact[] = [];
  if (before?.items !== after.items)
    for (const key of new Set([...(before?.items.keys() ?? []), ...after.items.keys()])) {
      const was = before?.items.get(key) ?? emptyItem;
      const is = after.items.get(key) ?? emptyItem;
      if (was !== is)
        facts.push({ kind: 'stored', node, key, isHint: false, before: was, after: is });
    }
  if (before?.hints !== after.hints)
    for (const [name, { item, key }] of after.hints) {
      const was = before?.hints.get(name)?.item ?? emptyItem;
      if (was !== item)
        facts.push({ kind: 'stored', node, key, isHint: true, before: was, after: item });
    }
  return facts;
};

const createdVersions = (node: NodeId, before: Server | null, after: Server): readonly Fact[] => {
  if (before === null || (before.requests === after.requests && before.ended === after.ended))
    return [];
  const latest = after.ended === null ? [] : [after.ended];
  return [...after.requests.values(), ...latest].flatMap(
    ({ context, dot, operation, request }): Fact[] => {
      if (dot === null) return [];
      const operationId = operationIdOf(request);
      const earlier = [before.requests.get(operationId), before.ended];
      return earlier.some(
        (each) => each?.operation.key === operation.key && isSameDot(dot, each.dot),
      )
        ? []
        : [{ kind: 'taken', node, key: operation.key, operationId, dot, context }];
    },
  );
};

const sources: FactSources<Server, Fact> = {
  read: dynamoNode.read,
  decides: (node, before, after) => [
    ...createdVersions(node, before, after),
    ...storedIn(node, before, after),
  ],
  concludes: (node, before, { ended, self }) => {
    if (ended === null || before?.ended === ended) return [];
    const isErasure =
      ended.operation.kind === 'delete' && self.rules['dynamo/tombstones'] === false;
    return [{ kind: 'ended', node, request: ended, isErasure }];
  },
};

const always = monitorsOf('always', stableFacts(sources));

const versionText = (key: string, { dot, value }: Version): string =>
  `${key}=${value ?? 'deleted'} (${formatDot(dot)})`;

/** Returns the versions of the first item that the second lacks. */
const lackingIn = (item: Item, { versions }: Item): readonly Version[] => {
  const there = versions.map(({ dot }) => formatDot(dot));
  return item.versions.filter(({ dot }) => !there.includes(formatDot(dot)));
};

const uniqueDots = always({ ...properties['one-dot-one-value'], isCase: ofKind('stored') }, () => {
  const known = new Map<string, Version>();
  return (fact) => {
    if (fact.kind !== 'stored') return null;
    for (const version of lackingIn(fact.after, fact.before)) {
      const name = `${fact.key} ${formatDot(version.dot)}`;
      const first = known.get(name) ?? version;
      known.set(name, first);
      if (first.value !== version.value)
        return violation(
          [fact.node],
          `${fact.node} stores ${versionText(fact.key, version)}, which reuses the dot of ${versionText(fact.key, first)}.`,
          'Two values with one version',
          keyPlace(fact.key),
        );
    }
    return null;
  };
});

const noLostUpdates = always(
  {
    ...properties['only-what-was-read-goes'],
    isCase: (fact) => fact.kind === 'stored' && fact.before.versions.length > 0,
  },
  () => {
    const read = new Map<string, VersionVector>();
    // A retry at another coordinator gives one update several versions. It is lost only if all of them are.
    const requestOf = new Map<string, string>();
    const attempts = new Map<string | undefined, readonly Dot[]>();
    let takenEvent = -1;
    return (fact, record) => {
      if (fact.kind === 'taken') {
        takenEvent = record.index;
        read.set(fact.key, union(read.get(fact.key) ?? {}, fact.context));
        requestOf.set(`${fact.key} ${formatDot(fact.dot)}`, fact.operationId);
        attempts.set(fact.operationId, [...(attempts.get(fact.operationId) ?? []), fact.dot]);
      }
      if (fact.kind !== 'stored') return null;
      const { after, before, key, node } = fact;
      if (record.kind === 'start' && record.incarnation === 0) {
        // The writers of the initial versions had read the rest of their clocks.
        const context = without(
          after.known,
          after.versions.map(({ dot }) => dot),
        );
        read.set(key, union(read.get(key) ?? {}, context));
      }
      const isExpired = ({ value }: Version): boolean =>
        value === null && after.versions.length === 0;
      const isKeptOrRead = (version: Version): boolean =>
        (attempts.get(requestOf.get(`${key} ${formatDot(version.dot)}`)) ?? [version.dot]).some(
          (dot) =>
            includes(read.get(key) ?? {}, dot) ||
            after.versions.some((each) => isSameDot(each.dot, dot) && each.value === version.value),
        );
      const lost = lackingIn(before, after).find(
        (version) => !isExpired(version) && !isKeptOrRead(version),
      );
      return lost === undefined
        ? null
        : violation(
            [node],
            record.index === takenEvent
              ? `${node} overwrote ${versionText(key, lost)} for a client that had not read it. Such a blind write loses an update.`
              : `${node} discarded ${versionText(key, lost)}, although no later writer had seen it.`,
            'An unread write was discarded',
            keyPlace(key),
          );
    };
  },
);

const noFalseSibling = always(
  { ...properties['no-false-sibling'], isCase: ofKind('stored') },
  () => {
    const contexts = new Map<string, VersionVector>();
    return (fact) => {
      if (fact.kind === 'taken') contexts.set(`${fact.key} ${formatDot(fact.dot)}`, fact.context);
      if (fact.kind !== 'stored' || fact.after.versions.length < 2) return null;
      const { after, key, node } = fact;
      for (const newer of after.versions) {
        const context = contexts.get(`${key} ${formatDot(newer.dot)}`) ?? {};
        const older = after.versions.find(({ dot }) => includes(context, dot));
        if (older !== undefined)
          return violation(
            [node],
            `${node} keeps ${versionText(key, older)} as a sibling of ${versionText(key, newer)}, which supersedes it.`,
            'Overwritten value kept as a sibling',
            keyPlace(key),
          );
      }
      return null;
    };
  },
);

const writeQuorumStored = always(
  {
    ...properties['w-have-it'],
    isCase: (fact) => fact.kind === 'ended' && !isRead(fact.request),
  },
  ({ nodes, parameters }) => {
    const known = new Map<string, VersionVector>();
    /** The version that each coordinator created for each write. A retry reuses it. */
    const dots = new Map<string, Dot>();
    const holding = new Set<string>();
    return (fact) => {
      if (fact.kind === 'taken') dots.set(`${fact.node} ${fact.operationId}`, fact.dot);
      if (fact.kind === 'stored') {
        const name = `${fact.node} ${fact.key}`;
        known.set(name, union(known.get(name) ?? {}, fact.after.known));
        if (fact.after.versions.length === 0) holding.delete(name);
        else if (!fact.isHint) holding.add(name);
      }
      if (fact.kind !== 'ended' || isRead(fact.request)) return null;
      const { operation, request } = fact.request;
      const dot = fact.request.dot ?? dots.get(`${fact.node} ${operationIdOf(request)}`);
      const having = nodes.filter((node) => {
        const name = `${node} ${operation.key}`;
        if (fact.isErasure && fact.request.answered.has(node) && !holding.has(name)) return true;
        return dot !== undefined && includes(known.get(name) ?? {}, dot);
      });
      const needed = quorumSize(fact.request, parameters as unknown as Parameters, nodes.length); // validated by the engine
      return having.length >= needed
        ? null
        : violation(
            [fact.node, ...having],
            `${fact.node} acknowledged ${request.client}’s write of ${operation.key}, but ${having.length === 0 ? 'no node has' : `only ${formatWithVerb(having, 'has', 'have')}`} stored it.`,
            'Acknowledged with too few copies',
            having.map((node) => ({ node, place: keyPlace(operation.key) })),
          );
    };
  },
);

const deletedStaysDeleted = always(
  {
    ...properties['deleted-stays-deleted'],
    isCase: (fact) =>
      fact.kind === 'stored' && fact.after.versions.some(({ value }) => value === null),
  },
  () => {
    const deleted = new Set<string>();
    return (fact) => {
      if (fact.kind !== 'stored' || fact.isHint) return null;
      const { after, before, key, node } = fact;
      const nameOf = ({ dot }: Version): string => `${node} ${key} ${formatDot(dot)}`;
      const back = lackingIn(after, before).find((version) => deleted.has(nameOf(version)));
      const isDeletion =
        after.versions.length === 0 || lackingIn(after, before).some(({ value }) => value === null);
      if (isDeletion)
        for (const version of lackingIn(before, after))
          if (version.value !== null) deleted.add(nameOf(version));
      return back === undefined
        ? null
        : violation(
            [node],
            `The deleted value ${versionText(key, back)} has reappeared on ${node}.`,
            'A deleted value is back',
            keyPlace(key),
          );
    };
  },
);

/** The time for two rounds of anti-entropy between every pair of nodes. */
export const convergesWithin = (servers: number, parameters: MonitorSetup['parameters']): Micros =>
  2 * servers * Number(parameters['antiEntropyEvery']) + milliseconds(500);

/** Returns the first N nodes of a key's preference list. */
export const replicasOfKey = (state: NodeState, key: string): readonly NodeId[] => {
  const server = dynamoNode.of(state);
  return replicasOf(server, server.self.parameters, key);
};

/** The versions that each replica stores for a key, and the time of the last change. */
interface Copies {
  readonly homes: readonly NodeId[];
  readonly marks: ReadonlyMap<NodeId, string>;
  readonly sinceMicros: Micros;
}

const replicasConverge: Monitor = {
  ...properties['homes-agree'],
  kind: 'always',
  isAboutTime: true,
  boundMicros: (setup) => convergesWithin(setup.nodes.length, setup.parameters),
  watch: countingCases(
    { noun: 'agreement among a key’s replicas', plural: 'agreements among a key’s replicas' },
    (setup, tally) => {
      const { nodes, parameters } = setup;
      const factsOf = stableFacts(sources)(setup);
      const deadline = new Deadline(setup, {
        within: () => convergesWithin(nodes.length, parameters),
        patience: () => Number(parameters['answerWithin']),
      });
      const ring = ringOf(nodes, Number(parameters['virtualNodes']));
      const copies = new Map<string, Copies>();
      /** Infinite while a server is down or a link is cut. */
      let wholeSinceMicros = 0;
      let faults: string | null = null;
      let dueMicros = Number.POSITIVE_INFINITY;
      const differing = () =>
        [...copies].flatMap(([key, { homes, marks, sinceMicros }]) => {
          if (new Set(homes.map((home) => marks.get(home) ?? '')).size <= 1) return [];
          const since = deadline.needingAll(Math.max(wholeSinceMicros, sinceMicros));
          return [{ key, homes, since, dueMicros: deadline.dueMicros(since, tally.hasExcused) }];
        });
      return (record) => {
        const { atMicros } = record;
        const late =
          atMicros > dueMicros ? differing().find((each) => each.dueMicros < atMicros) : undefined;
        if (late !== undefined) {
          const { boundMicros, excuse } = deadline.miss(atMicros, late.since);
          const sentence = `${formatList(late.homes)} are connected but have disagreed on ${late.key} for ${formatDuration(boundMicros)}.`;
          if (excuse === null) return violation(late.homes, sentence);
          tally.excuse(record, sentence, excuse);
        }
        const isReachNew = deadline.observe(record);
        if (isReachNew) {
          const isWhole = deadline.reach.connectsAll(nodes);
          wholeSinceMicros = isWhole ? Math.min(wholeSinceMicros, atMicros) : Infinity;
          const circumstances = deadline.circumstances(!isWhole, true);
          faults = circumstances.faults;
          tally.setAssumption(record, circumstances.assumption);
        }
        const facts = factsOf(record).filter((fact) => fact.kind === 'stored' && !fact.isHint);
        for (const fact of facts) {
          if (fact.kind !== 'stored') continue;
          const isGone = fact.after.versions.every(({ value }) => value === null);
          const known = copies.get(fact.key);
          const marks = new Map(known?.marks);
          marks.set(fact.node, isGone ? '' : digestOf(fact.after));
          const homes =
            known?.homes ?? replicasOf({ ring }, { N: Number(parameters['N']) }, fact.key);
          copies.set(fact.key, { homes, marks, sinceMicros: atMicros });
        }
        if (!isReachNew && facts.length === 0 && late === undefined) return null;
        const disputed = differing();
        dueMicros = Math.min(Number.POSITIVE_INFINITY, ...disputed.map((each) => each.dueMicros));
        for (const fact of facts)
          if (fact.kind === 'stored' && disputed.every(({ key }) => key !== fact.key))
            tally.count(record);
        const [first] = disputed;
        const clauses = [first && `the replicas of ${first.key} differ`, faults].filter(Boolean);
        tally.setPending(record, clauses.length === 0 ? null : clauses.join('; '));
        return null;
      };
    },
  ),
};

const availability = responseLiveness(properties['somebody-can-be-served'], {
  needs: ({ nodes, parameters }) => {
    const { N, R, W } = parameters as unknown as Parameters; // validated by the engine
    const enough = Math.min(Math.max(R, W), N, nodes.length);
    // A strict quorum must be reachable whichever nodes replicate the key.
    const others = parameters['quorum'] === 'strict' ? Math.max(0, nodes.length - N) : 0;
    return [{ atLeast: enough + others, of: nodes }];
  },
  within: ({ parameters }) => 20 * Number(parameters['answerWithin']) + milliseconds(1_000),
  patience: ({ parameters }) => Number(parameters['answerWithin']),
});

export const safety: readonly Monitor[] = [
  uniqueDots,
  noLostUpdates,
  noFalseSibling,
  writeQuorumStored,
  deletedStaysDeleted,
  replicasConverge,
  availability,
];

export const coverage = coverageChecks('dynamo', cite, {
  'siblings-read': {
    title: 'A client reads siblings',
    section: 'section 4.4',
    claim: 'A read returns several concurrent versions.',
    note: 'siblings-read',
  },
  'siblings-settled': {
    title: 'A client reconciles siblings',
    section: 'section 4.4',
    claim: 'A client replaces the siblings that it has read with one new version.',
    note: 'siblings-settled',
  },
  'hint-kept': {
    title: 'A hint is stored',
    section: 'section 4.6',
    claim: 'A node stores a write for an unreachable replica.',
    note: 'hint-kept',
  },
  'hint-delivered': {
    title: 'A hint is handed off',
    section: 'section 4.6',
    claim: 'A recovered replica receives a hinted write.',
    note: 'hint-delivered',
  },
  'read-repaired': {
    title: 'A read repairs a replica',
    section: 'section 5',
    claim: 'A coordinator sends the newest versions to a replica that returned stale ones.',
    note: 'read-repaired',
  },
});
