import { useEffect, useSyncExternalStore } from 'react';
import { challengeAddress } from '../../../course/challenges/address.ts';
import { isAssignedItem, useCourseContext } from '../../../session/course/context.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { watchStorage } from '../../../session/storage/watch-storage.ts';
import { useSession } from '../../../session/store.ts';
import { setAuthoring, useAuthoring } from '../../../session/story/authoring.ts';
import { Button } from '../../../ui/Button.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { useAsyncAction } from '../../common/use-async.ts';
import styles from './Authoring.module.css';
import { AuthoringButtons } from './AuthoringButtons.tsx';
import { AuthoringDialog } from './AuthoringDialog.tsx';
import { OutdatedCaptionsNotice } from './OutdatedCaptionsNotice.tsx';
import { openAuthoringForm } from './open-form.ts';
import { StoryStepList } from './StoryStepList.tsx';
import { autosaveStoryDrafts, listStoryDrafts, loadStoryDraft } from './story-drafts.ts';

const DraftsButton = () => {
  useEffect(autosaveStoryDrafts, []);
  const hasDrafts = useSyncExternalStore(watchStorage, () => listStoryDrafts().length > 0);
  const { open, error } = useAsyncAction();
  const listItems = () =>
    listStoryDrafts().map((draft, index, all) => {
      const age = all.slice(0, index).filter(({ title }) => title === draft.title).length;
      return {
        label: age === 0 ? draft.title : `${draft.title} (earlier version ${age})`,
        onSelect: () =>
          open(
            () => loadStoryDraft(draft),
            (play) => play(),
          ),
      };
    });
  return (
    hasDrafts && (
      <>
        <MenuButton side="top" groups={() => [listItems()]}>
          Open draft
        </MenuButton>
        {error !== undefined && <span role="alert">{error}</span>}
      </>
    )
  );
};

/**
 * The bar below the stage with the authoring tools. If the open scenario has a challenge, it also has the "Play
 * challenge" button.
 */
export const AuthoringBar = () => {
  const { form, isAuthoring } = useAuthoring();
  const scenario = useSession(({ run }) => run?.scenario);
  const revision = useSession(({ run }) => run?.protocol.revision);
  const isAssigned = useCourseContext(isAssignedItem);
  // An item of an assignment gets neither the tools nor the "Play challenge" button. The forms would show the correct
  // options, and the assignment lists the challenge as a separate item.
  if (isAssigned)
    return (
      isAuthoring && (
        <p className={styles['bar']} role="status">
          Leave the assignment to edit this story.
        </p>
      )
    );
  return (
    <section className={styles['bar']} aria-label="Authoring">
      {scenario?.challenge && (
        <Button variant="accent" onClick={() => goTo(challengeAddress(scenario, [], revision))}>
          Play challenge
        </Button>
      )}
      {isAuthoring ? (
        <>
          <AuthoringButtons />
          <Button onClick={() => openAuthoringForm({ kind: 'title' })}>Rename</Button>
          <DraftsButton />
          <Button onClick={() => setAuthoring(false)}>Done</Button>
          <OutdatedCaptionsNotice>
            <small>
              {scenario?.captions && 'Click the caption to reword it. '}New stops and faults go
              after the highlighted row, at the time shown.
            </small>
          </OutdatedCaptionsNotice>
          {scenario && <StoryStepList scenario={scenario} />}
        </>
      ) : (
        scenario?.challenge?.goal
      )}
      {form && <AuthoringDialog {...form} />}
    </section>
  );
};
