import { useStore } from 'zustand';
import { rolePlayAddress } from '../../../scenario/links/role-play-address.ts';
import { playbackCommands } from '../../../session/commands/playback.ts';
import { type CourseContext, useCourseContext } from '../../../session/course/context.ts';
import { exitBeyondViewSteps } from '../../../session/page/step-key.ts';
import {
  type MainActionChooser,
  mainButtonOf,
  nextRolePlayAfter,
} from '../../../session/role-play/page-text.ts';
import type { RolePlayController } from '../../../session/role-play/player.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { Button } from '../../../ui/Button.tsx';
import { DecisionList } from './DecisionList.tsx';
import styles from './RolePlay.module.css';

/**
 * Returns the main button for the end of a role play. It goes to the next item of the current lecture, slide deck or
 * course, or else to the next role play.
 */
const onwardFrom = ({ protocol }: RolePlayController, next: CourseContext['next']) => {
  const exit = exitBeyondViewSteps();
  if (exit) return { label: 'Next', onClick: () => exit('next') };
  if (next) return { label: 'Continue', onClick: () => goTo(next.address) };
  const following = nextRolePlayAfter(protocol.id);
  return {
    label: `Next: ${following.title}`,
    onClick: () => goTo(rolePlayAddress(following.protocol)),
  };
};

/** The role play's step controls: the decision's number, the Back button and the main button. */
export const RolePlayStepControls = ({
  chooseAction,
  player,
}: {
  readonly chooseAction: MainActionChooser;
  readonly player: RolePlayController;
}) => {
  const state = useStore(player.store);
  const next = useCourseContext((context) => context.next);
  const { index, isOver, shown } = state;
  const { firstIndex, isSingle, lastIndex } = player.span();
  const { action, label } = mainButtonOf(state, chooseAction);
  // If a single decision is shown and no option has been tried, the button says "Next". Pressing it may show what a
  // wrong choice breaks, rather than the answer.
  const isForward = isSingle && action === 'reveal' && state.tried.length === 0;
  const main = isOver
    ? onwardFrom(player, next)
    : isForward
      ? { label: 'Next', onClick: () => player.step('next') }
      : { label, onClick: action ? player[action] : undefined };
  return (
    <div className={styles['steps']}>
      <span>
        {!isOver && !isSingle && (
          <DecisionList player={player}>
            {`${index + 1} of ${index > lastIndex ? player.decisions.length : lastIndex + 1}`}
          </DecisionList>
        )}
      </span>
      <Button
        large
        shortcut={playbackCommands.back}
        aria-disabled={index <= firstIndex && shown === null}
        onClick={() => player.step('back')}
      >
        Back
      </Button>
      <Button
        // The key remounts this button after each choice, so that it takes the focus, as it does in a story.
        key={shown?.option.label}
        large
        variant="accent"
        data-main-action
        data-takes-focus={shown && !isOver ? 'always' : undefined}
        aria-disabled={!main.onClick}
        tip={main.onClick ? undefined : 'Choose an option first'}
        // Ignores the second click of a double click on the last Next, which would skip the closing summary of the
        // user's first choices.
        onClick={({ detail }) => (isOver && detail > 1) || main.onClick?.()}
      >
        {main.label}
      </Button>
    </div>
  );
};
