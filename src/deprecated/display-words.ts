import type { NodeId } from '../sim/data/identifiers.ts';
import type { Wait } from '../sim/protocol/descriptions.ts';

const STATE_NAME = /^$|^(idle|middle|server|uncertain|up|ready)$|(ed|ing|able|ive)$|\d/;

/** Guesses a role's ID, for a released protocol that declares no `roles`. A passing state has none. */
export const guessRoleId = (role: string): string | undefined =>
  STATE_NAME.test(role.toLowerCase()) ? undefined : role.toLowerCase();

/** Guesses whether a wait is about a client's request, for a released protocol that declares no `client`. */
export const namesClient = ({ client, question }: Wait, id: NodeId): boolean =>
  client === undefined && question.split(/\W/).includes(id);
