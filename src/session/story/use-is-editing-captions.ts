import { standalone } from '../../standalone/page.ts';
import { isAssignedItem, useCourseContext } from '../course/context.ts';
import { useIsPresentedOrEmbedded } from '../page/layout.ts';
import { useSession } from '../store.ts';
import { useAuthoring } from './authoring.ts';

/** Returns whether captions are edited in place, which they are wherever the authoring tools show. */
export const useIsEditingCaptions = (): boolean => {
  const isAuthoring = useAuthoring((state) => state.isAuthoring);
  const isRun = useSession(({ route }) => route.kind === 'run');
  const isFramed = useIsPresentedOrEmbedded();
  const isAssigned = useCourseContext(isAssignedItem);
  return isAuthoring && isRun && !isFramed && !isAssigned && !standalone;
};
