import {
  countingCases,
  coverageChecks,
  defineProperties,
  type FactSources,
  fullQuorum,
  keyPlace,
  type Monitor,
  type MonitorSetup,
  monitorsOf,
  type NodeId,
  none,
  ofKind,
  operationIdOf,
  stableFacts,
  terminationLiveness,
  violation,
  withMemory,
} from '../../../kit/internal.ts';
import { leaseNode } from '../algorithm/node.ts';
import {
  attemptOf,
  formatValue,
  LOCK_SERVICE,
  type Message,
  type Server,
  STORAGE,
} from '../algorithm/state.ts';
import { cite, type Parameters, usableMicros } from '../paper.ts';

const statements = defineProperties('leases', cite, {
  'no-lost-update': {
    cases: { noun: 'write' },
    title: 'No lost update',
    section: 'protecting a resource',
    claim: 'Every write replaces the value that its worker read under the lock.',
  },
  'tokens-increase': {
    cases: { noun: 'grant or write', plural: 'grants and writes' },
    title: 'Tokens increase',
    isInternal: true,
    section: 'fencing',
    claim:
      'Each lease has a higher token than the one before, and the tokens of accepted writes never decrease.',
  },
  'mutual-exclusion': {
    title: 'Mutual exclusion',
    section: 'timing assumptions',
    claim: 'No two workers believe at the same time that they hold the lease.',
  },
  liveness: {
    title: 'Liveness',
    section: 'protecting a resource',
    claim: 'A worker that can reach the lock service and storage completes its job.',
  },
});

type Fact = { readonly attempt: string } & (
  | { readonly kind: 'grant'; readonly token: number }
  | { readonly kind: 'read'; readonly value: string | null }
  | {
      readonly kind: 'write';
      readonly token: number;
      readonly worker: NodeId;
      readonly key: string;
      readonly replaced: string | null;
    }
);

const sources: FactSources<Server, Fact> = {
  read: leaseNode.read,
  concludes: (_node, before, after, record) => {
    if (before === null) return none;
    if (after.holder !== null && after.holder !== before.holder)
      return [{ kind: 'grant', attempt: after.holder.attempt, token: after.lastToken }];
    if (before.role === 'reading' && after.role === 'computing')
      return [{ kind: 'read', attempt: attemptOf(after), value: after.valueRead }];
    if (before.values === after.values || record.kind !== 'deliver') return none;
    const { attempt, key, token } = record.message.message as Extract<Message, { type: 'write' }>; // nothing else changes values
    return [
      {
        kind: 'write',
        attempt,
        token,
        key,
        worker: record.message.from,
        replaced: before.values.get(key) ?? null,
      },
    ];
  },
};
const always = monitorsOf('always', stableFacts(sources));

const noLostUpdate = always({ ...statements['no-lost-update'], isCase: ofKind('write') }, () => {
  const reads = new Map<string, string | null>();
  return withMemory(
    () => reads,
    (fact) => {
      if (fact.kind === 'read') reads.set(fact.attempt, fact.value);
      if (fact.kind !== 'write') return null;
      const { attempt, key, replaced, worker } = fact;
      const read = reads.get(attempt) ?? null;
      return read === replaced
        ? null
        : violation(
            [worker, STORAGE],
            `An update is lost: ${worker} read ${formatValue(key, read)}, but its write replaced ${formatValue(key, replaced)}.`,
            'An update was lost',
            [{ node: STORAGE, place: keyPlace(key) }],
          );
    },
  );
});

const tokensIncrease = always(
  { ...statements['tokens-increase'], isCase: ofKind('grant', 'write') },
  () => {
    const last = { grant: 0, write: 0 };
    return withMemory(
      () => last,
      (fact) => {
        if (fact.kind === 'read') return null;
        const previous = last[fact.kind];
        last[fact.kind] = fact.token;
        return fact.token > previous
          ? null
          : violation(
              [fact.kind === 'grant' ? LOCK_SERVICE : STORAGE],
              `A ${fact.kind} with token ${fact.token} took effect after one with token ${previous}.`,
              fact.kind === 'grant'
                ? 'New lease, but no higher token'
                : 'Write with a stale token accepted',
              fact.kind === 'write' ? keyPlace(fact.key) : undefined,
            );
      },
    );
  },
);

const mutualExclusion: Monitor = {
  ...statements['mutual-exclusion'],
  kind: 'always',
  isAboutTime: true,
  isTimedSafety: true,
  // Storage rejects the token of the former holder.
  sparesData: true,
  watch: countingCases({ noun: 'lease', result: 'none overlapping' }, ({ conditions }, tally) => {
    // A timer that fires at the wrong time has the same effect as a clock beyond the drift bound.
    let timerFault = (conditions?.jitterMicros?.[1] ?? 0) > 0 ? 'where timers fire late' : null;
    const holders = new Set<NodeId>();
    return (record) => {
      const { node } = record;
      if (node === null) return null;
      if (record.kind === 'intervention') {
        const { kind } = record.entry.intervention;
        if (kind === 'fireTimer' && node === LOCK_SERVICE && record.skipped === undefined)
          timerFault ??= 'after the lock service’s timer fired early';
        if (kind === 'kill') holders.delete(node);
      } else if (record.before !== record.after) {
        if (!leaseNode.read(record.after)?.hasLease) holders.delete(node);
        else if (!holders.has(node)) {
          holders.add(node);
          tally.count(record);
        }
      }
      if (holders.size < 2) return null;
      const ids = [...holders];
      const found = violation(
        ids,
        `${ids[0]} and ${ids[1]} both believe that they hold the lease.`,
        'Both hold the lease',
      );
      return timerFault === null
        ? found
        : { ...found, assumption: `${timerFault}: leases assume that timers fire on time` };
    };
  }),
};

const parametersOf = (run: Pick<MonitorSetup, 'parameters'>) => run.parameters as Parameters;

const liveness = terminationLiveness(statements.liveness, {
  read: leaseNode.read,
  waiting: ({ jobs }) => jobs[0],
  waitsFor: ({ jobs }) => jobs.slice(0, 1).map(({ request }) => `job ${operationIdOf(request)}`),
  needs: () => [fullQuorum([LOCK_SERVICE, STORAGE])],
  // Two turns in the queue, in which every other worker may use a whole lease.
  within: (run) =>
    2 * run.nodes.length * (parametersOf(run).leaseDuration + parametersOf(run).retryInterval),
  // A lease must cover the work, one retransmission interval and three round trips.
  patience: (run) => {
    const values = parametersOf(run);
    return (usableMicros(values) - values.workTime - values.retryInterval) / 3;
  },
});

/** The properties and coverage checks. */
export const monitors: readonly Monitor[] = [
  noLostUpdate,
  tokensIncrease,
  mutualExclusion,
  liveness,
  ...coverageChecks('leases', cite, {
    expired: {
      title: 'A lease expires',
      section: 'protecting a resource',
      claim: 'The lock service frees a lock that its holder has not released.',
      note: 'expired',
    },
    fenced: {
      title: 'A stale request is rejected',
      section: 'fencing',
      claim: 'Storage rejects a request from a former holder.',
      note: 'fenced',
    },
  }),
];
