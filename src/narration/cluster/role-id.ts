import { guessRoleId } from '../../deprecated/display-words.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

/** Returns the ID of a role, or undefined for a passing state such as `Prepared`. */
export const roleIdOf = ({ roles }: Pick<Protocol, 'roles'>, role: string): string | undefined =>
  roles
    ? Object.entries(roles.names ?? {}).find(([, name]) => name === role)?.[0]
    : guessRoleId(role);
