import { defineCopies, plainHoldings, variableCopy } from '../../../kit/internal.ts';
import { vectorCopy } from '../../families/causal/vectors.ts';
import { processNode } from '../algorithm/process.ts';

/** A process shows its Lamport clock and its vector clock. A message’s label already has its timestamps. */
export const copyPresentation = defineCopies(processNode, {
  requestCopies: () => [],
  held: ({ latest }) =>
    plainHoldings(
      variableCopy('Lamport', latest.lamport, { label: `L=${latest.lamport}` }),
      vectorCopy(latest.vector),
    ),
});
