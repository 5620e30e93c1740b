import {
  type Evaluation,
  exactFigures,
  type FactorLevel,
  formatCount,
  type NamedSweep,
  strongConsistency,
} from '../../../kit/internal.ts';
import { REPLICATION_FACTOR } from '../algorithm/ranges.ts';

const groupLevels = (counts: readonly number[]): readonly FactorLevel[] =>
  counts.map((groups) => ({
    label: `${groups}`,
    value: groups,
    set: { 'parameters.groups': groups },
  }));

const heartbeats: NamedSweep = {
  id: 'multi-raft-heartbeats',
  title: 'Coalescing heartbeats',
  question:
    'Every idle group sends heartbeats. How many messages does it save to combine those between the same two servers?',
  scenario: `# An idle cluster (ends 1999 ms)
on multi-raft
with nodes 5, latency 10 ms, disks 1 ms`,
  vary: [
    { name: 'Groups', levels: groupLevels([5, 15, 25]) },
    {
      name: 'Heartbeats',
      levels: [
        { label: 'separate', set: { 'parameters.coalesceHeartbeats': false } },
        { label: 'coalesced', set: {} },
      ],
    },
  ],
  trials: 1,
  measures: ['heartbeat-messages'],
  published: [15, 25].flatMap((groups) => [
    ...exactFigures([`${groups}`, 'separate'], 'counted: two round trips per group', {
      'heartbeat-messages': 4 * groups,
    }),
    ...exactFigures([`${groups}`, 'coalesced'], 'counted: two round trips per server', {
      'heartbeat-messages': 20,
    }),
  ]),
};

const sequentialKeys = Array.from({ length: 60 }, (_, index) => `t${100 + index}`).join(' ');

const partitioning: NamedSweep = {
  id: 'multi-raft-partitioning',
  title: 'Range and hash partitioning',
  question:
    'Clients write 60 keys with a common prefix, such as timestamps. Do more groups reduce the load on the busiest one?',
  scenario: `# Neighbouring keys (ends 3 s)
on multi-raft
with nodes 5, c1 c2 c3 c4 put on ${sequentialKeys} every 80 ms to 100 ms from 200 ms`,
  vary: [
    { name: 'Groups', levels: groupLevels([1, 2, 5, 10]) },
    {
      name: 'Partitioning',
      levels: ['range', 'hash'].map((label) => ({
        label,
        set: { 'parameters.partitioning': label },
      })),
    },
  ],
  trials: 3,
  measures: ['busiest-group'],
  published: [
    ...exactFigures(['10', 'range'], 'counted: one range holds every key', {
      'busiest-group': 100,
    }),
    // The larger half of 60 hashed keys, sampled by about 120 requests: 50 + 0.8σ, where σ is 8 points.
    {
      at: ['2', 'hash'],
      measure: 'busiest-group',
      statistic: 'mean',
      value: 56,
      tolerance: 12,
      source: 'our binomial estimate for a uniform hash',
    },
  ],
};

const source = {
  title: 'Huang and others, TiDB: A Raft-based HTAP Database, 2020',
  place: '§4.1',
  url: null,
};

/** How this protocol is set up, described and measured in comparisons and sweeps. */
export const evaluation: Evaluation = {
  parameters: (servers) => ({ groups: servers, partitioning: 'hash' }),
  describe: (_, { groups, partitioning }) => ({
    variant: `${formatCount(Number(groups), 'Raft group')} by ${partitioning}`,
    copies: REPLICATION_FACTOR,
    faults: 1,
    durableFaults: 1,
  }),
  timeouts: { election: ['electionTimeout'] },
  claims: () => ({
    consistency: strongConsistency(source),
    severalKeys: { says: 'need two-phase commit across groups', source },
  }),
  sweeps: [heartbeats, partitioning],
  isComparable: true,
};
