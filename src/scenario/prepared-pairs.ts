/** The questions that two clusters answer side by side. `narration/pairs/prepared.ts` has their actions. */
export const PREPARED_PAIRS = [
  {
    id: 'who-answers',
    title: 'Two protocols, one partition',
    question: 'Who answers, and with what?',
    summary: 'Raft beside multi-master: who answers, and with what?',
    protocols: ['raft', 'multi-master'],
  },
  {
    id: 'who-was-told',
    title: 'Asynchronous beside synchronous',
    question: 'Which client is told “saved”, and which cluster still answers?',
    summary: 'The primary crashes before it replicates. Which client was told “saved”?',
    protocols: ['primary-backup', 'primary-backup'],
  },
  {
    id: 'what-is-kept',
    title: 'Last writer wins beside siblings',
    question: 'What is kept?',
    summary: 'Two masters accept conflicting writes. What is kept?',
    protocols: ['multi-master', 'multi-master'],
  },
  {
    id: 'sloppy-quorum',
    title: 'Strict beside sloppy quorums',
    question: 'What does the extra availability cost?',
    summary: 'A write reaches only the fallbacks. What does the extra availability cost?',
    protocols: ['dynamo', 'dynamo'],
  },
  {
    id: 'who-blocks',
    title: 'Two-phase beside three-phase commit',
    question: 'What does the extra round buy?',
    summary: 'The coordinator crashes after the votes. What does the extra round buy?',
    protocols: ['two-phase-commit', 'three-phase-commit'],
  },
] as const;

export type PreparedPair = (typeof PREPARED_PAIRS)[number];

/** Returns the link that plays a prepared pair. */
export const pairAddress = ({ id }: PreparedPair): string => `#/pair/${id}`;

/** Returns the prepared pair that a link names, if any. */
export const findPreparedPair = (hash: string): PreparedPair | undefined =>
  PREPARED_PAIRS.find((pair) => pairAddress(pair) === hash.split('?')[0]);

/** Lists the prepared pairs in which a protocol takes part. */
export const preparedPairsOf = (protocol: string): readonly PreparedPair[] =>
  PREPARED_PAIRS.filter(({ protocols }) => protocols.some((id) => id === protocol));
