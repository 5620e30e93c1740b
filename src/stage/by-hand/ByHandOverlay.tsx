import { Timer } from 'lucide-react';
import { useState } from 'react';
import { createPortal } from 'react-dom';
import { type StoreApi, useStore } from 'zustand';
import { useContextSession, useSession } from '../../session/store.ts';
import type { MessageId } from '../../sim/data/identifiers.ts';
import { Menu, type MenuGroups } from '../../ui/Menu.tsx';
import { UNTRANSLATED } from '../../ui/translation/untranslated.ts';
import { Arrow, LabelPill } from '../labels/Marks.tsx';
import type { Box } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import styles from './ByHandOverlay.module.css';
import type { PlacedMessageButton, PlacedTimerButton } from './button-layout.ts';
import { MessageButton } from './MessageButton.tsx';
import { useByHandButtonLayout } from './use-by-hand-button-layout.ts';

/** With more servers than this, a stopwatch shows only while its server is pointed at or selected. */
const MAX_STOPWATCHES = 12;

interface ByHandOverlayProps {
  readonly layout: StageLayout;
  /** CSS pixels per stage unit. */
  readonly scale: number;
  readonly arrowLayer: SVGGElement;
  /** The boxes of the nodes' discs, rows of chips and notes. */
  readonly texts: readonly Box[];
  /** The boxes of the counts, badges and tags on the stage. */
  readonly markStore: StoreApi<readonly Box[]>;
}

type OpenMenu = (anchor: HTMLElement, groups: MenuGroups) => void;

const Route = ({
  drawn,
  isLit,
}: {
  readonly drawn: PlacedMessageButton;
  readonly isLit: boolean;
}) => {
  const { colour, lanes, place, principal } = drawn;
  const { anchor, centre } = place;
  return (
    <g
      className={styles['route']}
      color={colour}
      data-state={principal.state}
      data-broadcast={lanes.length > 1}
      data-lit={isLit}
    >
      {lanes.map(({ lane, to }) => (
        <Arrow key={to} lane={lane} />
      ))}
      {anchor && (
        <>
          <line x1={anchor.x} y1={anchor.y} x2={centre.x} y2={centre.y} />
          <circle cx={anchor.x} cy={anchor.y} r={4} />
        </>
      )}
    </g>
  );
};

/** Draws a message's name in the SVG, under its HTML button, because a saved picture contains only the SVG. */
const Name = ({
  colour,
  count,
  place: { centre, text },
  principal: { state },
}: PlacedMessageButton) => {
  const name = [state === 'lost' && '×', text, count > 1 && `[${count}]`].filter(Boolean).join(' ');
  return (
    <g className={styles['name']} color={colour} data-state={state}>
      {name && <LabelPill centre={centre} text={name} />}
    </g>
  );
};

interface StopwatchProps extends PlacedTimerButton {
  readonly isQuiet: boolean;
  readonly onMenu: OpenMenu;
}

const Stopwatch = ({ box, isQuiet, node, onMenu, timers }: StopwatchProps) => {
  const session = useContextSession();
  const isChosen = useSession(({ hover, selection }) =>
    [hover, selection].some((each) => each?.kind === 'node' && each.id === node),
  );
  const items = timers.map(({ action, label }) => ({
    label,
    onSelect: () => void session.intervene(action),
  }));
  const only = items.length === 1 ? items[0] : undefined;
  const label = only?.label ?? `Fire one of ${node}’s timers`;
  return (
    <button
      type="button"
      className={styles['stopwatch']}
      style={{ left: box.left, top: box.top, width: box.right - box.left }}
      aria-label={label}
      aria-haspopup={only ? undefined : 'menu'}
      data-tip={label}
      data-stopwatch={isQuiet && !isChosen ? 'quiet' : 'shown'}
      onClick={({ currentTarget, detail }) => {
        // Ignore the second click of a double click, which would fire the timer again or close the menu.
        if (detail > 1) return;
        if (only) only.onSelect();
        else onMenu(currentTarget, [items]);
      }}
    >
      <Timer />
    </button>
  );
};

/** The messages that wait on their links, and the nodes' timers, as buttons over the stage. */
export const ByHandOverlay = ({
  layout,
  scale,
  texts,
  markStore,
  arrowLayer,
}: ByHandOverlayProps) => {
  const { marks, stopwatches } = useByHandButtonLayout(layout, texts, useStore(markStore));
  const [pointed, setPointed] = useState<MessageId | null>(null);
  const [menu, setMenu] = useState<{ anchor: HTMLElement; groups: MenuGroups } | null>(null);
  const openMenu: OpenMenu = (anchor, groups) =>
    setMenu(menu?.anchor === anchor ? null : { anchor, groups });
  const routes = marks.filter(({ principal }) => principal.state !== 'delivered');
  const lit = routes.find(({ id, principal }) => id === pointed && principal.state !== 'lost');
  return (
    <>
      {createPortal(
        <g className={styles['routes']} data-has-lit={lit !== undefined}>
          {routes.map((each) => (
            <Route key={each.id} drawn={each} isLit={each === lit} />
          ))}
          {routes.map((each) => (
            <Name key={each.id} {...each} />
          ))}
        </g>,
        arrowLayer,
      )}
      <div
        {...UNTRANSLATED}
        className={styles['layer']}
        style={{ ...layout.size, scale }}
        role="group"
        aria-label="Waiting messages and timers"
      >
        {marks.map((each) => (
          <MessageButton
            key={each.id}
            drawn={each}
            onPoint={(isPointedAt) => setPointed(isPointedAt ? each.id : null)}
            onMenu={openMenu}
          />
        ))}
        {stopwatches.map((each) => (
          <Stopwatch
            key={each.node}
            {...each}
            isQuiet={layout.points.size - layout.clients.size > MAX_STOPWATCHES}
            onMenu={openMenu}
          />
        ))}
      </div>
      {menu && <Menu {...menu} side="bottom" onClose={() => setMenu(null)} />}
    </>
  );
};
