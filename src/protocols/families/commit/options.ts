import { MAX_PARTICIPANTS } from './transactions.ts';

/** The options that commit protocols share: each server holds its own shard and can coordinate. */
export const commitOptions = {
  family: 'Atomic commitment',
  cluster: {
    needsLeader: false,
    sizes: { choices: [3, 4, 5, 7], minimum: 2, maximum: MAX_PARTICIPANTS },
  },
  replicas: { fields: [] },
} as const;
