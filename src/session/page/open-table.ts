import { hasCases, hasFreeActions, isFreePlay } from '../../protocols/free-play.ts';
import type { Run } from '../../sim/run/run.ts';
import { isItemWithoutSteps, shownLectureItemSpan } from '../lecture/span.ts';
import { pageSession } from '../store.ts';

/** Returns whether the page shows a What if table. */
export const isWhatIfTableShown = ({ protocol, scenario }: Run): boolean =>
  pageSession.store.getState().sideView === 'what-if' &&
  isFreePlay(scenario) &&
  hasCases(protocol, scenario, true);

/** Returns whether the page has a table open beside a cluster in which nothing will happen. */
export const showsOnlyWhatIfTable = (run: Run | null): boolean =>
  run !== null &&
  isWhatIfTableShown(run) &&
  (!hasFreeActions(run.scenario) || isItemWithoutSteps(shownLectureItemSpan(run.scenario)));
