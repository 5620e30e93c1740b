import { ArrowRight, X } from 'lucide-react';
import type { CSSProperties } from 'react';
import { deliveryOf } from '../../narration/by-hand.ts';
import { useOwnSession } from '../../session/store.ts';
import type { MenuGroups } from '../../ui/Menu.tsx';
import type { Point } from '../layout/geometry.ts';
import styles from './ByHand.module.css';
import type { DrawnMessage } from './use-picture.ts';

interface MessageButtonProps {
  readonly drawn: DrawnMessage;
  readonly onPoint: (isPointedAt: boolean) => void;
  readonly onMenu: (anchor: HTMLElement, groups: MenuGroups) => void;
}

/** A message on its link: a button while it waits, then a cross or a flight to its receiver. */
export const MessageButton = ({ drawn, onMenu, onPoint }: MessageButtonProps) => {
  const own = useOwnSession();
  const { colour, id, isNext, lane, message, name, place, state } = drawn;
  const { box, centre, text } = place;
  const offsetTo = ({ x, y }: Point): string => `${x - centre.x}px ${y - centre.y}px`;
  // The cast admits custom properties.
  const style = {
    left: box.left,
    top: box.top,
    width: box.right - box.left,
    height: box.bottom - box.top,
    '--colour': colour,
    '--sender': offsetTo(lane.start),
    '--receiver': offsetTo(lane.end),
  } as CSSProperties;
  const face = (
    <>
      {state === 'lost' ? <X /> : <ArrowRight style={{ rotate: `${lane.degrees}deg` }} />}
      {text && <span>{text}</span>}
    </>
  );
  if (state === 'lost' || state === 'delivered')
    return (
      <div className={styles['message']} style={style} data-by-hand={state} aria-hidden>
        <span className={styles['face']}>{face}</span>
      </div>
    );
  const deliver = (): void => void own.intervene(deliveryOf(message));
  const drop = (): void => void own.intervene({ kind: 'drop', message: id });
  const duplicate = (): void => void own.intervene({ kind: 'duplicate', message: id });
  const label = `Deliver ${name}${state === 'stale' ? ' (stale)' : ''}`;
  return (
    <div
      className={styles['message']}
      style={style}
      data-by-hand={state}
      data-next={isNext}
      onPointerEnter={() => onPoint(true)}
      onPointerLeave={() => onPoint(false)}
    >
      <button
        type="button"
        className={styles['face']}
        // Voice control finds a button by its visible words.
        aria-label={label.includes(text) ? label : `${label}, shown as ${text}`}
        aria-keyshortcuts="Delete"
        data-tip={text === drawn.label && state !== 'stale' ? undefined : label}
        // The second click of a double click would land on the reply.
        onClick={({ detail }) => detail < 2 && deliver()}
        onFocus={() => onPoint(true)}
        onBlur={() => onPoint(false)}
        onKeyDown={(event) => {
          if (event.key !== 'Delete' && event.key !== 'Backspace') return;
          event.preventDefault();
          event.stopPropagation();
          drop();
        }}
        onContextMenu={(event) => {
          event.preventDefault();
          onMenu(event.currentTarget, [
            [
              { label: 'Deliver', onSelect: deliver },
              { label: 'Drop', shortcut: 'Delete', onSelect: drop },
              { label: 'Duplicate', onSelect: duplicate },
            ],
          ]);
        }}
      >
        {face}
      </button>
      <button
        type="button"
        className={styles['drop']}
        tabIndex={-1}
        aria-label={`Drop ${name}`}
        data-tip="Drop this message"
        onClick={drop}
      >
        <X />
      </button>
    </div>
  );
};
