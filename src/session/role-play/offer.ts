import { hasRolePlay, ROLE_PLAYS } from '../../protocols/role-plays.ts';
import { hasRolePlayCode } from '../../standalone/page.ts';

/**
 * Returns true if this page links to a protocol's role play. An exported HTML file includes only the role play of its
 * own protocol.
 */
export const hasRolePlayLink = (protocol: string): boolean =>
  hasRolePlay(protocol) && hasRolePlayCode(protocol);

/** Lists the role plays that this page links to, in their order. */
export const listRolePlays = (): readonly (typeof ROLE_PLAYS)[number][] =>
  ROLE_PLAYS.filter(({ protocol }) => hasRolePlayLink(protocol));
