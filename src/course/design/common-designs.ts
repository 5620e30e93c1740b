import type { LearnerDesign } from './problem.ts';

/** Returns Raft, led by its first server. */
export const raft = (...servers: LearnerDesign['servers']): LearnerDesign => ({
  protocol: 'raft',
  modes: {},
  servers,
});

/** Returns Dynamo with strict quorums, in which every server stores every key. */
export const dynamo = (
  R: number,
  W: number,
  ...servers: LearnerDesign['servers']
): LearnerDesign => ({
  protocol: 'dynamo',
  modes: { N: servers.length, R, W, quorum: 'strict' },
  servers,
});

/** Returns primary/backup, whose first server is the primary and whose last is a controller. */
export const controlled = (
  modes: LearnerDesign['modes'],
  ...servers: LearnerDesign['servers']
): LearnerDesign => ({
  protocol: 'primary-backup',
  modes: { failover: 'controller', ...modes },
  servers,
});
