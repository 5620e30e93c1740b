import { hasFreeActions } from '../../../protocols/free-play.ts';
import { session, useSession } from '../../../session/store.ts';
import { setAuthoring, useAuthoring } from '../../../session/story/authoring.ts';
import { isStory } from '../../../session/story/story-state.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './SharePopover.module.css';

const startAuthoring = (): void => {
  session.pause();
  session.closeDialog();
  setAuthoring(true);
};

const editCaptions = (): Promise<void> =>
  import('../authoring/edit-captions.ts')
    .then((loaded) => loaded.editCaptions())
    .catch(() => session.showError('The editor could not be loaded. Reload the page.'));

const EditCaptionsButton = () =>
  useSession(
    ({ companion, run }) =>
      run !== null &&
      companion === null &&
      (hasFreeActions(run.scenario) || (isStory(run.scenario) && run.scenario.story === undefined)),
  ) && (
    <Button large tip="Reword or drop the captions of this run" onClick={editCaptions}>
      Edit captions
    </Button>
  );

/** Shows the authoring tools, unless they are already shown. */
export const AuthorButton = () =>
  useAuthoring(({ isAuthoring }) => !isAuthoring) && (
    <div className={styles['row']}>
      <EditCaptionsButton />
      <Button large tip="Add captions, questions or a goal to this run" onClick={startAuthoring}>
        Author a story or challenge
      </Button>
    </div>
  );
