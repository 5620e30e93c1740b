import type { OperationId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import type { SideViewTab } from '../state.ts';

/** The side view's tab that always shows the wait of the most recent request. */
export const LATEST_WAIT_TAB: SideViewTab = 'wait:latest';

/**
 * Returns the side view's tab that shows what a request waited for, with a name that a link can carry, such as
 * `wait:c1-3`.
 */
export const waitTab = (request: OperationId): SideViewTab => `wait:${request.replace('#', '-')}`;

/** Returns true if a tab of the side view shows what a request waited for. */
export const isWaitTab = (tab: string): boolean => tab.startsWith('wait:');

/** Returns the request whose wait a tab shows, if it has been sent by the run's current position. */
export const requestOfWaitTab = (
  { eventCount, operations }: Run,
  tab: SideViewTab,
): OperationId | undefined =>
  isWaitTab(tab)
    ? operations.findLast(
        ({ id, invokedByEvent }) =>
          invokedByEvent < eventCount && (tab === LATEST_WAIT_TAB || tab === waitTab(id)),
      )?.id
    : undefined;
