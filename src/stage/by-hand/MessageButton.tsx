import { ArrowRight, X } from 'lucide-react';
import type { CSSProperties } from 'react';
import { deliveryActionOf } from '../../narration/by-hand.ts';
import { useContextSession } from '../../session/store.ts';
import { formatAriaShortcut } from '../../text/shortcut.ts';
import { REMOVE } from '../../text/standard-shortcuts.ts';
import type { MenuGroups } from '../../ui/Menu.tsx';
import type { Point } from '../layout/geometry.ts';
import styles from './ByHandOverlay.module.css';
import type { PlacedMessageButton } from './button-layout.ts';
import {
  dropOrDuplicateAction,
  duplicateMessageMenu,
  messageGroupMenu,
  messageMenu,
  nameMessageGroup,
  nameMessageWithEndpoints,
} from './message-menus.ts';

interface MessageButtonProps {
  readonly drawn: PlacedMessageButton;
  readonly onPoint: (isPointedAt: boolean) => void;
  readonly onMenu: (anchor: HTMLElement, groups: MenuGroups) => void;
}

const styleOf = ({
  colour,
  lanes: [first],
  place: { box, centre },
}: PlacedMessageButton): CSSProperties => {
  const offsetTo = ({ x, y }: Point = centre): string => `${x - centre.x}px ${y - centre.y}px`;
  // The cast is needed because CSSProperties does not allow custom properties.
  return {
    left: box.left,
    top: box.top,
    width: box.right - box.left,
    height: box.bottom - box.top,
    '--colour': colour,
    '--sender': offsetTo(first?.lane.start),
    '--receiver': offsetTo(first?.lane.end),
  } as CSSProperties;
};

/** Draws a cross for a lost message, or else an arrow if there is a single receiver. */
const Icon = ({ lanes: [first, second], principal }: PlacedMessageButton) => {
  if (principal.state === 'lost') return <X />;
  return second ? null : <ArrowRight style={{ rotate: `${first?.lane.degrees}deg` }} />;
};

/**
 * Draws a message on its link in By hand mode. It is a button while it waits, and then becomes a cross if lost, or
 * flies to its receiver if delivered. A button for several messages opens a list of them.
 */
export const MessageButton = ({ drawn, onMenu, onPoint }: MessageButtonProps) => {
  const session = useContextSession();
  const { isNext, members, place, principal } = drawn;
  const { state } = principal;
  const face = (
    <>
      <Icon {...drawn} />
      {place.text && <span>{place.text}</span>}
      {drawn.count > 1 && <b className={styles['count']}> {drawn.count}</b>}
    </>
  );
  if (state === 'lost' || state === 'delivered')
    return (
      <div className={styles['message']} style={styleOf(drawn)} data-by-hand={state} aria-hidden>
        <span className={styles['face']}>{face}</span>
      </div>
    );
  const isCrowd = members.length > 1;
  const visibleText = isCrowd ? `${place.text} ${members.length}`.trimStart() : place.text;
  const drop = (): void => void session.intervene(dropOrDuplicateAction('drop', principal));
  const openList = (anchor: HTMLElement): void =>
    onMenu(anchor, messageGroupMenu(session, members));
  const label = isCrowd
    ? nameMessageGroup(members)
    : `Deliver ${nameMessageWithEndpoints(principal)}${state === 'stale' ? ' (stale)' : ''}`;
  return (
    <div
      className={styles['message']}
      style={styleOf(drawn)}
      data-by-hand={state}
      data-next={isNext}
      onPointerEnter={() => onPoint(true)}
      onPointerLeave={() => onPoint(false)}
    >
      <button
        type="button"
        className={styles['face']}
        // The label must contain the visible text, because voice control finds a button by its visible words.
        aria-label={label.includes(visibleText) ? label : `${label}, shown as ${visibleText}`}
        aria-keyshortcuts={isCrowd ? undefined : formatAriaShortcut(REMOVE)}
        aria-haspopup={isCrowd ? 'menu' : undefined}
        data-tip={
          place.text === principal.label && !isCrowd && state !== 'stale' ? undefined : label
        }
        onClick={({ currentTarget, detail }) => {
          // Ignore the second click of a double click. It would deliver the reply that has just appeared, or close the
          // list.
          if (detail > 1) return;
          if (isCrowd) openList(currentTarget);
          else session.intervene(deliveryActionOf(principal.message));
        }}
        onFocus={() => onPoint(true)}
        onBlur={() => onPoint(false)}
        onKeyDown={(event) => {
          if (event.key !== 'Delete' && event.key !== 'Backspace') return;
          event.preventDefault();
          event.stopPropagation();
          if (isCrowd) openList(event.currentTarget);
          else drop();
        }}
        onContextMenu={(event) => {
          event.preventDefault();
          onMenu(
            event.currentTarget,
            isCrowd ? duplicateMessageMenu(session, members) : messageMenu(session, principal),
          );
        }}
      >
        {face}
      </button>
      {!isCrowd && (
        <button
          type="button"
          className={styles['drop']}
          tabIndex={-1}
          aria-label={`Drop ${nameMessageWithEndpoints(principal)}`}
          data-tip="Drop this message"
          onClick={drop}
        >
          <X />
        </button>
      )}
    </div>
  );
};
