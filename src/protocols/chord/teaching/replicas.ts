import { defineCopies, plainHoldings, variableCopy } from '../../../kit/internal.ts';
import { chordNode } from '../algorithm/node.ts';

/** The stage's words for a server without a successor. */
const UNLINKED_ROLES = { member: 'No successor', joining: undefined, outside: 'Not joined' };

/** A member shows the keys that it believes it owns, which follow its predecessor. */
export const copyPresentation = defineCopies(chordNode, {
  requestCopies: () => [],
  held: ({ identifier, predecessor, role, successors }) => ({
    ...plainHoldings(
      role === 'member' || successors.length > 0
        ? variableCopy('keys', `(${predecessor ?? '?'}, ${identifier}]`)
        : null,
    ),
    role: successors.length === 0 ? UNLINKED_ROLES[role] : undefined,
  }),
});
