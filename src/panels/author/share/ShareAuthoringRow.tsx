import { type ReactNode, useState } from 'react';
import { hasFreeActions } from '../../../protocols/free-play.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { setAuthoring, useAuthoring } from '../../../session/story/authoring.ts';
import { isStory } from '../../../session/story/story-state.ts';
import { Button } from '../../../ui/Button.tsx';
import { DotsIcon } from '../../../ui/icons.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { ActionList } from './ActionList.tsx';
import styles from './SharePopover.module.css';

const startAuthoring = (): void => {
  pageSession.pause();
  pageSession.closeDialog();
  setAuthoring(true);
};

const editCaptions = (): Promise<void> =>
  import('../authoring/edit-captions.ts')
    .then((loaded) => loaded.editCaptions())
    .catch(() => pageSession.showError('The editor could not be loaded. Reload the page.'));

interface ShareAuthoringRowProps {
  /**
   * False if the captions do not belong to a single run, as in a pair of clusters. "Edit captions" is then disabled.
   */
  readonly mayEditCaptions: boolean;
  readonly children: ReactNode;
}

/**
 * The last row of a run's Share dialog, with the "Edit captions", "Add to" and "File" buttons and a menu of other
 * options.
 */
export const ShareAuthoringRow = ({ children, mayEditCaptions }: ShareAuthoringRowProps) => {
  const isLab = useSession(({ route }) => route.kind === 'lab');
  const [showsActions, setShowsActions] = useState(false);
  const fingerprint = useSession(({ run }) => showsActions && run?.fingerprint());
  const canAuthor = useAuthoring(({ isAuthoring }) => !isAuthoring) && !isLab;
  const hasCaptions = useSession(
    ({ run }) =>
      run !== null &&
      (hasFreeActions(run.scenario) || (isStory(run.scenario) && run.scenario.story === undefined)),
  );
  return (
    <>
      <Button
        large
        tip="Reword or drop the captions of your own run"
        disabled={!canAuthor || !hasCaptions || !mayEditCaptions}
        onClick={editCaptions}
      >
        Edit captions
      </Button>
      {!isLab && children}
      <MenuButton
        large
        variant="bare"
        className={styles['more'] ?? ''}
        aria-label="Other options"
        groups={() => [
          [
            canAuthor && { label: 'Author a story or challenge', onSelect: startAuthoring },
            { label: 'Actions and fingerprint', onSelect: () => setShowsActions(!showsActions) },
          ],
        ]}
      >
        <DotsIcon />
      </MenuButton>
      {showsActions && (
        <div className={styles['form']}>
          <ActionList />
          <p className={styles['note']}>
            Fingerprint of the run up to here: <code translate="no">{fingerprint}</code>. It is the
            same on every computer.
          </p>
        </div>
      )}
    </>
  );
};
