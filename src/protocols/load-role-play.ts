import type { RolePlay } from '../sim/protocol/role-play.ts';
import { hasRolePlay } from './role-plays.ts';

// These are apart from the index, which the first screen loads.
const LOADERS = {
  raft: () => import('./raft/teaching/role-play.ts'),
  paxos: () => import('./paxos/teaching/role-play.ts'),
  'two-phase-commit': () => import('./two-phase-commit/teaching/role-play.ts'),
  'primary-backup': () => import('./primary-backup/teaching/role-play.ts'),
  abd: () => import('./abd/teaching/role-play.ts'),
  dynamo: () => import('./dynamo/teaching/role-play.ts'),
  'mutual-exclusion': () => import('./mutual-exclusion/teaching/role-play.ts'),
  'causal-broadcast': () => import('./causal-broadcast/teaching/role-play.ts'),
  'leader-election': () => import('./leader-election/teaching/role-play.ts'),
  snapshot: () => import('./snapshot/teaching/role-play.ts'),
};

/** Loads the role play of the protocol with this ID, or returns null if it has none. */
export const loadRolePlay = async (id: string): Promise<RolePlay | null> =>
  hasRolePlay(id) ? (await LOADERS[id]()).rolePlay : null;
