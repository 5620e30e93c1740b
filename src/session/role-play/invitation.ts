import { currentCaptionStop, hasHappened, outcomeLogOf } from '../../narration/index.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { usePageLayout } from '../page/layout.ts';
import { readLocalStorage, writeLocalStorage } from '../storage/local.ts';
import type { Session } from '../store.ts';
import { hasRolePlayLink } from './offer.ts';

const STORAGE_KEY = 'quorate.invited';

/** Whether an election has followed the user's first action, and the run has reached an ending. */
const hasElectionEnded = (run: Run): boolean => {
  const [firstAction] = run.interventions;
  return (
    firstAction !== undefined &&
    currentCaptionStop(run)?.ending !== undefined &&
    outcomeLogOf(run).outcomes.some(
      (each) => each.kind === 'elected' && each.event > firstAction.index && hasHappened(each, run),
    )
  );
};

/** Returns whether to offer Raft's role play: from the end of the first election on this device until the next action. */
export const shouldSuggestRolePlay = (run: Run, invitedIn: Scenario | null): boolean =>
  run.protocol.id === 'raft' &&
  (invitedIn ? invitedIn === run.scenario : readLocalStorage(STORAGE_KEY) === null) &&
  hasRolePlayLink(run.protocol.id) &&
  !usePageLayout.getState().isPresenting &&
  hasElectionEnded(run);

/** Records that the user has seen the offer in the run on screen. */
export const recordRolePlaySuggested = ({ playback, store }: Session): void => {
  store.setState({ invitedIn: playback.theRun().scenario });
  writeLocalStorage(STORAGE_KEY, 'yes');
};
