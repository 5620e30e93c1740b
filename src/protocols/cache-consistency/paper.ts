import {
  booleanParameter,
  choiceParameter,
  citing,
  defineParameters,
  defineRules,
  durationParameter,
  integerParameter,
  type ParameterValues,
} from '../../kit/internal.ts';

export const cite = citing(
  {
    paper:
      'Gray and Cheriton, Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency, 1989',
    url: 'https://doi.org/10.1145/74850.74870',
  },
  {
    Memcache: {
      paper: 'Nishtala and others, Scaling Memcache at Facebook, 2013',
      url: 'https://www.usenix.org/conference/nsdi13/technical-sessions/presentation/nishtala',
    },
  },
);

export const parameters = defineParameters({
  method: choiceParameter({
    label: 'Method',
    explanation:
      'How an old copy leaves a cache. It can expire, be invalidated before a write (callbacks), or be deleted after it (look-aside). Leases combine the first two.',
    choices: {
      leases: 'Leases',
      expiry: 'Expiry',
      callbacks: 'Callbacks',
      lookAside: 'Look-aside',
    },
  }),
  lifetime: durationParameter({
    label: 'Lease term or time to live',
    explanation:
      'How long a copy may be used. With callbacks, copies never expire, and this is how long the server waits for a silent cache.',
    defaultMillis: 1000,
    timing: 'interval',
  }),
  driftPercent: integerParameter({
    label: 'Drift allowance (%)',
    explanation:
      'The largest error in a clock’s rate that leases tolerate. A cache ends its lease early to allow for it.',
    default: 5,
    range: [0, 50],
    needs: { method: ['leases'] },
  }),
  discardOnWrite: booleanParameter({
    label: 'Discard on write',
    explanation:
      'A cache discards its copy before it confirms a write that it has passed on, so the writer cannot read the old value there. Leases do not need this.',
    default: true,
    needs: { method: ['expiry', 'callbacks', 'lookAside'] },
  }),
});
export type Parameters = ParameterValues<typeof parameters>;

/** The rules that a scenario can switch off, each with what it protects. */
export const rules = defineRules('cache-consistency', cite, {
  'await-holders': {
    title: 'Wait for every holder',
    modes: { method: ['leases', 'callbacks'] },
    section: 'leases',
    claim:
      'A write waits until every holder of a copy has approved it or run out of time. Otherwise a cache can serve the old value after the write.',
  },
  'recovery-wait': {
    title: 'Wait one term after a restart',
    modes: { method: ['leases'] },
    section: 'fault tolerance',
    claim:
      'A restarted server delays writes for one lease term. Otherwise it breaks the leases that it has forgotten.',
  },
  'early-start': {
    title: 'Count the term from the request',
    modes: { method: ['leases', 'expiry'] },
    section: 'fault tolerance',
    claim:
      'A cache counts the term from when it sent its request. Otherwise a delayed lease ends later at the cache than at the server.',
  },
  'fill-token': {
    title: 'Check the token of a fill',
    section: 'Memcache §3.2.1',
    claim:
      'An invalidation cancels the tokens of earlier misses. Otherwise a slow fill can put the old value back in the cache.',
  },
});
export type RuleId = (typeof rules)[number]['id'];
