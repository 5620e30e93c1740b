import { hasCases, hasFreeActions, isFreePlay } from '../../protocols/free-play.ts';
import type { Run } from '../../sim/run/run.ts';
import { isStill, shownSpan } from '../lecture/span.ts';
import { pageSession } from '../store.ts';

/** Returns whether the page shows a What if table. */
export const hasTable = ({ protocol, scenario }: Run): boolean =>
  pageSession.store.getState().sideView === 'what-if' &&
  isFreePlay(scenario) &&
  hasCases(protocol, scenario, true);

/** Returns whether the page has a table open beside a cluster in which nothing will happen. */
export const hasOnlyTable = (run: Run | null): boolean =>
  run !== null &&
  hasTable(run) &&
  (!hasFreeActions(run.scenario) || isStill(shownSpan(run.scenario)));
