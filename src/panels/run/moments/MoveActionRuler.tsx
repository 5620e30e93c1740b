import type { KeyboardEvent } from 'react';
import { capitalised } from '../../../scenario/wording.ts';
import type { ActionBeingMoved } from '../../../session/moments/state.ts';
import { useSession } from '../../../session/store.ts';
import { formatTime } from '../../../session/text/format.ts';
import { formatShortcut } from '../../../text/shortcut.ts';
import { CANCEL, CONFIRM, REMOVE } from '../../../text/standard-shortcuts.ts';
import { Button } from '../../../ui/Button.tsx';
import { ChevronIcon } from '../../../ui/icons.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { usePending } from '../../../ui/pending.ts';
import { snapPointAfterKey } from './band-layout.ts';
import { MomentBandSlider } from './MomentBandSlider.tsx';
import styles from './MoveActionRuler.module.css';
import { type MoveActionRulerViewModel, moveActionRulerViewModelOf } from './ruler-view.ts';

/**
 * Focuses the ruler as soon as it appears. Otherwise an arrow key pressed while the ruler is still being computed would
 * step the run.
 */
const takeFocus = (element: HTMLElement | null): void => {
  if (!element?.contains(document.activeElement)) element?.focus();
};

const handleKey = (
  event: KeyboardEvent,
  held: ActionBeingMoved,
  view: MoveActionRulerViewModel | null,
): void => {
  const { altKey, ctrlKey, currentTarget, key, metaKey, target } = event;
  // Ignore modified keys, and keys pressed in the menu of actions, which bubble here through its React portal.
  if (altKey || ctrlKey || metaKey || !currentTarget.contains(target as Node)) return;
  const index = snapPointAfterKey(view?.band ?? [], held.index, event);
  if (index !== null) held.moveTo(index);
  else if (key === 'Delete' || key === 'Backspace') held.remove();
  else if (key === 'Enter' && !(target instanceof HTMLButtonElement)) held.keep();
  else return;
  event.preventDefault();
};

/**
 * Shows the name of the action being moved. If several actions can be moved, the name is a menu of all of them,
 * including those that have no label on the timeline.
 */
const ActionChooser = ({ held: { action, shown } }: { readonly held: ActionBeingMoved }) => {
  const movable = useSession((state) => state.movable);
  const name = <b>{capitalised(action.name)}</b>;
  if (movable === null || movable.actions.length < 2) return name;
  const { atMicros } = shown?.snapPoint ?? action;
  return (
    <MenuButton
      variant="bare"
      side="top"
      tip="Choose another action to move"
      groups={() => [
        movable.actions.map((each) => ({
          label: capitalised(each.name),
          detail: `at ${formatTime(each.atMicros)}`,
          isCurrent: each.atMicros === atMicros && each.name === action.name,
          onSelect: () => movable.pickUp(each),
        })),
      ]}
    >
      {name}
      <ChevronIcon />
    </MenuButton>
  );
};

const HeldRuler = ({
  held,
  isWide,
}: {
  readonly held: ActionBeingMoved;
  readonly isWide: boolean;
}) => {
  const { error, index, ruler, shown } = held;
  const view = moveActionRulerViewModelOf(held, isWide);
  usePending(error === null && (shown === null || shown.snapPoint !== ruler?.snapPoints[index]));
  return (
    <section
      ref={takeFocus}
      className={styles['ruler']}
      data-wide={isWide}
      aria-label="Move an action"
      tabIndex={-1}
      onKeyDown={(event) => handleKey(event, held, view)}
    >
      <p className={styles['title']}>
        <ActionChooser held={held} /> <span className={styles['hint']}>Drag to move</span>{' '}
        <span className={styles['when']}>{view?.when}</span>{' '}
        <small data-warning={view?.isWarning}>{view?.note}</small>
      </p>
      {view ? (
        <MomentBandSlider held={held} view={view} isWide={isWide} />
      ) : (
        <p className={styles['status']} data-spoken>
          {error === null ? 'Trying each moment…' : `The moments could not be tried. ${error}`}
        </p>
      )}
      <div className={styles['buttons']}>
        <Button
          variant="bare"
          shortcut={REMOVE}
          tip="Take this action out of the run"
          disabled={view === null}
          onClick={held.remove}
        >
          Remove
        </Button>
        <Button
          shortcut={CONFIRM}
          tip={`Keep it here. ${formatShortcut(CANCEL)} puts it back`}
          onClick={held.keep}
        >
          Done
        </Button>
      </div>
    </section>
  );
};

/**
 * The ruler, which is the control for moving an action in time. It shows the action's name, a band with the run's
 * result for each possible moment, and the Remove and Done buttons.
 */
export const MoveActionRuler = ({ isWide }: { readonly isWide: boolean }) => {
  const held = useSession((state) => state.held);
  return held && <HeldRuler key={held.action.index} held={held} isWide={isWide} />;
};

/**
 * A button that invites the user to move a fault whose timing decides the run's result. Clicking it opens the ruler for
 * that fault.
 */
export const MoveFaultButton = () => {
  const movable = useSession((state) => state.movable);
  return (
    movable?.invitation && (
      <button
        type="button"
        className={styles['invitation']}
        aria-label={`Move ${movable.invitation.text}`}
        onClick={() => movable.pickUp()}
      >
        {capitalised(movable.invitation.text)}
      </button>
    )
  );
};
