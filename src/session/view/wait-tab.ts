import type { OperationId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import type { SideView } from '../state.ts';

/** The view that follows the most recent request. */
export const LATEST_WAIT: SideView = 'wait:latest';

/** Returns the view of a request's wait, with a name that a link can carry: `wait:c1-3`. */
export const waitTab = (request: OperationId): SideView => `wait:${request.replace('#', '-')}`;

/** Whether a view shows a request's wait. */
export const isWaitTab = (tab: string): boolean => tab.startsWith('wait:');

/** Returns the request whose wait a view shows, if it has been sent by the run's position. */
export const requestOfTab = (
  { eventCount, operations }: Run,
  tab: SideView,
): OperationId | undefined =>
  isWaitTab(tab)
    ? operations.findLast(
        ({ id, invokedByEvent }) =>
          invokedByEvent < eventCount && (tab === LATEST_WAIT || tab === waitTab(id)),
      )?.id
    : undefined;
