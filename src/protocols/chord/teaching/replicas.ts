import { defineCopies, plainHoldings, variableCopy } from '../../../kit/internal.ts';
import { chordNode } from '../algorithm/node.ts';

/** A member shows the keys that it believes it owns, which follow its predecessor. */
export const copyPresentation = defineCopies(chordNode, {
  requestCopies: () => [],
  held: ({ identifier, predecessor, role, successors }) => ({
    ...plainHoldings(
      role === 'member' || successors.length > 0
        ? variableCopy('keys', `(${predecessor ?? '?'}, ${identifier}]`)
        : null,
    ),
    role: role === 'member' && successors.length === 0 ? 'No successor' : undefined,
  }),
});
