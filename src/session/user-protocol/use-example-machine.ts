import { SHORT_MACHINES, type ShortMachine } from '../../protocols/short-machines.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { standalone } from '../../standalone/page.ts';
import { isAssignedItem, useCourseContext } from '../course/context.ts';
import { usePageLayout } from '../page/layout.ts';

/**
 * Returns the short version of a built-in protocol, if the page may link to it. An embed and an exported file
 * cannot leave their run, and an assigned item must not lead to what may be a lab's solution.
 */
export const useExampleMachine = ({ builtInId }: Protocol): ShortMachine | undefined => {
  const isEmbedded = usePageLayout((layout) => layout.isEmbedded);
  const isAssigned = useCourseContext(isAssignedItem);
  if (isEmbedded || isAssigned || standalone !== undefined || !builtInId) return undefined;
  return SHORT_MACHINES.find((machine) => machine.builtInId === builtInId);
};
