import {
  booleanParameter,
  choiceParameter,
  citing,
  defineParameters,
  defineRules,
  durationParameter,
  integerParameter,
  type ParameterValue,
  type ParameterValues,
} from '../../kit/internal.ts';

export const cite = citing({
  paper:
    'Alan Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987; report CSL-89-1, 1989',
  url: 'https://doi.org/10.1145/41840.41841',
});

const directions = { push: 'Push', pull: 'Pull', pushPull: 'Push and pull' } as const;

export const gossipParameters = defineParameters({
  rumours: choiceParameter({
    label: 'Rumour mongering',
    explanation:
      'In every cycle a site pushes its hot rumours to a partner, pulls the partner’s, or both (§1.4).',
    choices: { none: 'None', ...directions },
    default: 'pushPull',
  }),
  response: choiceParameter({
    label: 'Feedback or blind',
    explanation:
      'With feedback, only contacts that already have the update count towards losing interest. A blind site counts every contact (§1.4).',
    choices: { feedback: 'Feedback', blind: 'Blind' },
    needs: { rumours: ['push', 'pull', 'pushPull'] },
  }),
  removal: choiceParameter({
    label: 'Counter or coin',
    explanation:
      'A site loses interest after k counted contacts, or with probability 1/k after each one (§1.4).',
    choices: { counter: 'Counter', coin: 'Coin' },
    needs: { rumours: ['push', 'pull', 'pushPull'] },
  }),
  k: integerParameter({
    label: 'k',
    explanation:
      'A larger k keeps rumours hot for longer, which lowers the residue and raises the traffic (§1.4).',
    default: 2,
    range: [1, 20],
  }),
  fanOut: integerParameter({
    label: 'Fan-out',
    explanation: 'The number of partners that a site contacts per cycle. The paper uses one.',
    default: 1,
    range: [1, 10],
  }),
  antiEntropy: choiceParameter({
    label: 'Anti-entropy',
    explanation:
      'A site periodically compares its database with a partner’s and pushes or pulls the differences (§1.3).',
    choices: { none: 'None', ...directions },
    default: 'pushPull',
  }),
  antiEntropyEvery: integerParameter({
    label: 'Cycles between anti-entropy',
    explanation:
      'Use a short period if anti-entropy runs alone, and a long one if it backs up rumour mongering (§1.5).',
    default: 5,
    range: [1, 1_000],
    needs: { antiEntropy: ['push', 'pull', 'pushPull'] },
  }),
  comparison: choiceParameter({
    label: 'Database comparison',
    explanation: 'How anti-entropy detects differences (§1.3). Merkle trees are not in the paper.',
    choices: {
      full: 'Whole databases',
      checksum: 'A checksum first',
      recent: 'Recent updates, then a checksum',
      merkle: 'A Merkle tree',
    },
    default: 'checksum',
    needs: { antiEntropy: ['push', 'pull', 'pushPull'] },
  }),
  recentWindow: durationParameter({
    label: 'Recent update window',
    explanation: 'How long an update stays on the recent update list (§1.3, τ).',
    defaultMillis: 2_000,
    timing: 'interval',
    rangeMillis: [1, 3_600_000],
    needs: { comparison: ['recent'] },
  }),
  merkleDepth: integerParameter({
    label: 'Merkle tree depth',
    explanation: 'A tree of depth d has 2^d leaves. Keys are assigned to leaves by hash.',
    default: 4,
    range: [1, 8],
  }),
  hotAgain: booleanParameter({
    label: 'Redistribution',
    explanation: 'An update received by anti-entropy becomes a hot rumour again (§1.5).',
    default: true,
  }),
  partners: choiceParameter({
    label: 'Partner selection',
    explanation:
      'Partners are drawn uniformly at random (§1.4), or taken from a list that is reshuffled after each pass.',
    choices: { uniform: 'Uniform', roundRobin: 'Round robin' },
  }),
  topology: choiceParameter({
    label: 'Topology',
    explanation: 'A site gossips only with its neighbours in this graph (§3).',
    choices: {
      complete: 'A complete graph',
      ring: 'A ring',
      grid: 'A grid',
      clusters: 'Two clusters and a bridge',
    },
  }),
  cycles: choiceParameter({
    label: 'Cycles',
    explanation:
      'Synchronous cycles start together, as in the paper’s simulations. Independent timers wait 0.5 to 1.5 cycle lengths.',
    choices: { synchronous: 'Synchronous', independent: 'Independent timers' },
  }),
  contacts: choiceParameter({
    label: 'Anti-entropy within a cycle',
    explanation:
      'If sites compare their current databases, an update can travel several hops per cycle. The paper’s analysis uses the state at the start of a synchronous cycle, which allows one hop (§1.3).',
    choices: { chained: 'Current state', simultaneous: 'State at the start of the cycle' },
  }),
  cycleLength: durationParameter({
    label: 'Cycle length',
    explanation: 'How often a site contacts a partner. Keep it well above three message delays.',
    defaultMillis: 100,
    timing: 'interval',
    rangeMillis: [1, 60_000],
  }),
  certificateLifetime: durationParameter({
    label: 'Death certificate lifetime',
    explanation:
      'How long a site keeps a death certificate (§2.1, τ1). A site that is unreachable for longer can resurrect the entry.',
    defaultMillis: 3_600_000,
    timing: 'fixed',
    rangeMillis: [1, 3_600_000],
  }),
});

/** The protocol's parameter values. */
export type Parameters = ParameterValues<typeof gossipParameters>;

/** Narrows validated parameters to their types. */
export const readParameters = (values: Readonly<Record<string, ParameterValue>>): Parameters =>
  values as Parameters; // the kernel has checked each of them against its specification

export const checkParameters = (values: Readonly<Record<string, ParameterValue>>) => {
  const { antiEntropy, rumours } = readParameters(values);
  return rumours !== 'none' || antiEntropy !== 'none'
    ? null
    : {
        what: 'Rumour mongering and anti-entropy are both disabled, so nothing would spread.',
        remedy: 'Set rumours or antiEntropy to push, pull or pushPull.',
      };
};

/** The rules that a scenario can disable. */
export const rules = defineRules('gossip', cite, {
  'death-certificates': {
    title: 'Delete with death certificates',
    section: '§2',
    claim:
      'A delete writes a timestamped marker that spreads like any update. Otherwise any old copy resurrects the entry.',
  },
  'last-writer-wins': {
    title: 'Last writer wins',
    section: '§1.1',
    claim:
      'A site accepts an entry only if its timestamp is higher than the stored one. Otherwise old values can overwrite new ones.',
  },
  'ties-by-site': {
    title: 'Break ties by site ID',
    section: '§1.1',
    claim:
      'If two timestamps are equal, the higher site ID wins. Otherwise simultaneous writes leave the sites divergent forever.',
  },
});
export type RuleId = (typeof rules)[number]['id'];
