import {
  booleanParameter,
  citing,
  defineParameters,
  defineRules,
  durationParameter,
  integerParameter,
  type ParameterValues,
} from '../../kit/internal.ts';

export const cite = citing({
  paper: 'Satoshi Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008',
  url: 'https://bitcoin.org/bitcoin.pdf',
});

export const nakamotoParameters = defineParameters({
  interval: durationParameter({
    label: 'Block interval',
    explanation: 'The mean time between blocks across all miners. Bitcoin targets ten minutes.',
    defaultMillis: 600,
    timing: 'interval',
    rangeMillis: [20, 600_000],
  }),
  confirmations: integerParameter({
    label: 'Confirmations',
    explanation:
      'The number of blocks that must follow a write’s block before the write is acknowledged.',
    default: 2,
    range: [0, 20],
  }),
  share: integerParameter({
    label: 'Hash rate of n1 (%)',
    explanation: 'The other miners share the rest equally. 0 gives every miner the same hash rate.',
    default: 0,
    range: [0, 90],
  }),
  adjusts: booleanParameter({
    label: 'Difficulty adjustment',
    explanation:
      'Miners periodically change the difficulty to keep the block interval constant (§4).',
    default: false,
  }),
  adjustAfter: integerParameter({
    label: 'Adjustment period',
    explanation: 'The number of blocks between difficulty adjustments. Bitcoin uses 2,016.',
    default: 10,
    range: [10, 200],
    needs: { adjusts: [true] },
  }),
  giveUpDeficit: integerParameter({
    label: 'Attacker gives up at',
    explanation:
      'A private attacker abandons its fork and starts a new one when it is this many blocks behind. The attacker of §11 never gives up, so small values lower the success rate.',
    default: 100,
    range: [1, 200],
  }),
});
export type Parameters = ParameterValues<typeof nakamotoParameters>;

/** The rules that a scenario can disable. */
export const rules = defineRules('nakamoto', cite, {
  'longest-chain': {
    title: 'Follow the longest chain',
    section: '§4',
    claim:
      'A miner switches to any chain with more work than its own. Otherwise forks are never resolved.',
  },
  'request-missing': {
    title: 'Request missing blocks',
    section: '§5',
    claim:
      'A miner that receives a block with an unknown parent requests its ancestors. Otherwise one lost message leaves it on its own fork forever.',
  },
  wait: {
    title: 'Wait for confirmations',
    section: '§11',
    claim:
      'A write is acknowledged only after the required number of blocks follow its block. Otherwise even a one-block fork can undo an acknowledged write.',
  },
  'return-to-pool': {
    title: 'Return transactions to the mempool',
    section: '§5',
    claim:
      'After a reorganisation, transactions from abandoned blocks become pending again. Otherwise they are lost.',
  },
});
export type RuleId = (typeof rules)[number]['id'];
