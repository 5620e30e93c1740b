import type { Protocol } from '../../sim/protocol/protocol.ts';

/** The default of `roles.ordinary`. */
const ORDINARY_ROLES: ReadonlySet<string> = new Set([
  'Acceptor',
  'Backup',
  'Branch',
  'Follower',
  'Idle',
  'Learner',
  'Lieutenant',
  'Member',
  'Middle',
  'Miner',
  'Monitoring',
  'Node',
  'Participant',
  'Peer',
  'Process',
  'Receiver',
  'Replica',
  'Running',
  'Server',
  'Site',
  'Susceptible',
  'Suspecting',
  'Undecided',
  'Validator',
  'Worker',
  'Working',
]);

/** Returns whether a role is too common to be worth writing beside a server. */
export const isOrdinaryRole = ({ roles }: Pick<Protocol, 'roles'>, role: string): boolean =>
  roles ? (roles.ordinary ?? []).includes(role) : ORDINARY_ROLES.has(role);
