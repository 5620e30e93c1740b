import { defineCopies, plainHoldings, statusCopy, variableCopy } from '../../../kit/internal.ts';
import { formatVector, processNode } from '../algorithm/process.ts';

/** A process shows its Lamport clock and its vector clock. A message’s label already has its timestamps. */
export const copyPresentation = defineCopies(processNode, {
  requestCopies: () => [],
  held: ({ latest }) =>
    plainHoldings(
      variableCopy('Lamport', latest.lamport, { label: `L=${latest.lamport}` }),
      statusCopy('vector', formatVector(latest.vector)),
    ),
});
