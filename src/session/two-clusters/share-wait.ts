import {
  buildPairActionTable,
  listActionsWithResults,
  type PairActionRow,
} from '../../narration/pairs.ts';
import type { Run } from '../../sim/run/run.ts';
import { secondClusterOf } from '../branches/branches.ts';
import type { SideViewTab } from '../state.ts';
import type { Session } from '../store.ts';
import { isWaitTab, requestOfWaitTab, waitTab } from '../view/wait-tab.ts';

/** Returns the table row of the request whose wait is shown in one cluster's side view. */
export const findRowOfShownWait = (
  rows: readonly PairActionRow[],
  run: Run,
  side: number,
  view: SideViewTab,
): PairActionRow | undefined => {
  const id = requestOfWaitTab(run, view);
  return id === undefined ? undefined : rows.find(({ cells }) => cells[side]?.request?.id === id);
};

/**
 * Returns the side view's tab that shows a cluster's wait for a row's request, or the figure if the cluster has no such
 * request.
 */
export const waitSideViewOfRow = (row: PairActionRow | undefined, side: number): SideViewTab => {
  const request = row?.cells[side]?.request;
  return request ? waitTab(request.id) : 'figure';
};

/**
 * When one cluster of a pair shows a request's wait, makes the other show its wait for the same request. Returns a
 * function that stops doing so.
 */
export const syncShownWaitAcrossPair = (first: Session, second: Session): (() => void) => {
  const sessions = [first, second];
  let isCopying = false;
  const copy = (source: Session, target: Session): void => {
    const { run, sideView } = source.store.getState();
    const runs = sessions.flatMap(({ store }) => store.getState().run ?? []);
    const isShown = sessions.some(({ store }) => isWaitTab(store.getState().sideView));
    if (
      isCopying ||
      !isShown ||
      run === null ||
      runs.length < 2 ||
      !secondClusterOf(first.treeNow())
    )
      return;
    const row = findRowOfShownWait(
      buildPairActionTable(runs.map((each) => listActionsWithResults(each))),
      run,
      sessions.indexOf(source),
      sideView,
    );
    isCopying = true;
    target.store.setState({ sideView: waitSideViewOfRow(row, sessions.indexOf(target)) });
    isCopying = false;
  };
  copy(first, second);
  const stops = [
    first.store.subscribe((now, before) => now.sideView !== before.sideView && copy(first, second)),
    second.store.subscribe((now, before) => {
      if (now.run !== before.run || (before.pendingSeek && !now.pendingSeek)) copy(first, second);
      else if (now.sideView !== before.sideView && isWaitTab(now.sideView)) copy(second, first);
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
};
