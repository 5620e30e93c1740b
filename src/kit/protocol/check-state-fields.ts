import { isObject } from '../../sim/data/type-guards.ts';
import { invariant } from '../../sim/scenario/errors.ts';
import type { StateFields } from './state-fields.ts';

const ROLES = ['term', 'log', 'commitIndex', 'accepted', 'decided'];

/** Throws if `presentation.fields` has an unknown key, or names a field that a server's state lacks. */
export const checkStateFields = (fields: StateFields, state?: object): void => {
  for (const [role, name] of Object.entries(fields)) {
    invariant(
      ROLES.includes(role),
      `Unknown option presentation.fields.${role}. Use one of: ${ROLES.join(', ')}.`,
    );
    invariant(
      name === undefined || !isObject(state) || name in state,
      `presentation.fields.${role} is "${name}", but initialState returns no such field.`,
    );
  }
};
