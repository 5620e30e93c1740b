import { type MouseEvent, type RefObject, useLayoutEffect, useRef } from 'react';
import { type StoreApi, useStore } from 'zustand';
import { type SessionState, useContextSession } from '../../session/store.ts';
import type { MessageId } from '../../sim/data/identifiers.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { ChipFlight } from '../chips/flights.ts';
import type { StageHighlight } from '../highlight.ts';
import { clickedLink, linksPath } from '../links/link-lines.ts';
import { pointerToStagePoint } from '../pointer/gesture.ts';
import { stageHighlightOf, stageViewModelOf, useDrawEachFrame } from '../use-stage.ts';
import { MessageShapes } from './MessageShapes.tsx';
import styles from './Messages.module.css';
import { MessageElementPool } from './message-pool.ts';
import type { MessageRouteLayout } from './message-track.ts';
import { pressHandlers } from './press-message.ts';

const messageOf = (selection: SessionState['selection']): MessageId | null =>
  selection?.kind === 'message' ? selection.id : null;

const messageUnder = (target: EventTarget): MessageId | null =>
  target instanceof Element
    ? (target.closest('[data-message]')?.getAttribute('data-message') ?? null)
    : null;

const isCrowd = (target: EventTarget): boolean =>
  target instanceof Element && target.hasAttribute('data-crowd');

interface MessagesLayerProps {
  readonly ways: MessageRouteLayout;
  /**
   * True if the messages must not be redrawn yet, because the nodes are about to animate to new positions and take the
   * messages along.
   */
  readonly isHeld: boolean;
  /** The messages that are drawn as chips (the values that they carry), which this component therefore skips. */
  readonly flights: StoreApi<readonly ChipFlight[]>;
  /** The overlay element that follows the selected message. */
  readonly followerRef: RefObject<HTMLDivElement | null>;
  readonly isSmall: boolean;
  /** CSS pixels per stage unit. */
  readonly scale: number;
  /** Whether to draw the links that have a message in flight. */
  readonly showsLinks: boolean;
}

/** The state that was last drawn. */
interface Shown {
  readonly view: unknown;
  readonly chips: unknown;
  readonly upcoming: unknown;
  readonly ways: MessageRouteLayout;
  readonly micros: number;
  readonly trajectory: unknown;
  readonly skipsFading: boolean;
  readonly chosen: string;
  readonly hasMessage: StageHighlight['hasMessage'] | undefined;
}

const FOLLOWER_GAP = 16;

/** Positions the overlay beside a message, inside the stage. */
const follow = (
  follower: HTMLDivElement,
  place: { readonly x: number; readonly y: number } | null,
  size: MessageRouteLayout['layout']['size'],
  scale: number,
): void => {
  follower.style.visibility = place === null ? 'hidden' : 'inherit';
  if (place === null) return;
  const [width, height] = [size.width * scale, size.height * scale];
  const [x, y] = [Math.round(place.x * scale), Math.round(place.y * scale)];
  // Percentages refer to the card's own size, so it stays inside the stage as its content loads.
  const beside = (at: number, room: number, isBefore: boolean): string =>
    `clamp(4px, ${isBefore ? `${at - FOLLOWER_GAP}px - 100%` : `${at + FOLLOWER_GAP}px`}, ${Math.round(room) - 4}px - 100%)`;
  follower.style.setProperty(
    '--beside',
    `${beside(x, width, 2 * x > width)} ${beside(y, height, 2 * y > height)}`,
  );
};

/** Draws all messages in flight and the crosses of lost ones. `MessageElementPool` manages their elements outside React. */
export const MessagesLayer = ({
  ways,
  isHeld,
  flights,
  followerRef,
  isSmall,
  scale,
  showsLinks,
}: MessagesLayerProps) => {
  const session = useContextSession();
  const chips = useStore(flights);
  const layer = useRef<SVGGElement>(null);
  const templates = useRef<SVGDefsElement>(null);
  const line = useRef<SVGPathElement>(null);
  const target = useRef<SVGPathElement>(null);
  const pool = useRef<MessageElementPool | null>(null);
  const shown = useRef<Shown | null>(null);

  useLayoutEffect(() => {
    const element = layer.current;
    if (element === null || templates.current === null) return;
    pool.current = new MessageElementPool(element, templates.current, session.shownMicros);
    shown.current = null;
    return () => {
      pool.current = null;
      element.replaceChildren();
    };
  }, [session]);

  useDrawEachFrame((micros) => {
    const state = session.store.getState();
    const view = stageViewModelOf(state);
    const messages = pool.current;
    if (view === null || messages === null || isHeld) return;
    const selected = messageOf(state.selection);
    const hovered = messageOf(state.hover);
    const chosen = `${selected} ${hovered}`;
    const before = shown.current;
    const light = stageHighlightOf(state);
    const isNew =
      before === null ||
      before.view !== view ||
      before.chips !== chips ||
      before.upcoming !== state.upcoming ||
      before.ways !== ways ||
      before.hasMessage !== light?.hasMessage;
    const isChoice = isNew || before.chosen !== chosen;
    if (isChoice) {
      const chipIds = new Set(chips.map(({ message }) => messageIdOf(message)));
      const isShape = (each: MessageInFlight) =>
        chipIds.size === 0 || !chipIds.has(messageIdOf(each));
      const shapes = view.messages.filter(isShape);
      messages.show(shapes, view.losses, view.protocol, ways, selected, light, view.palette);
      messages.expect(light ? [] : state.upcoming.filter(isShape), view.protocol, ways);
      if (showsLinks) {
        const links = linksPath(messages.linksInUse(), ways.layout);
        line.current?.setAttribute('d', links);
        target.current?.setAttribute('d', links);
      }
      messages.choose(new Set([selected, hovered].filter((id) => id !== null)));
    }
    const skipsFading = !isChoice && session.skipsDetail();
    const bearing = session.playback.bearing();
    if (
      isChoice ||
      before.micros !== micros ||
      before.trajectory !== bearing.trajectory ||
      before.skipsFading
    )
      messages.draw(micros, skipsFading, bearing);
    const follower = followerRef.current;
    const followed = hovered ?? selected;
    if (follower !== null && followed !== null) {
      const chip = chips.find(({ message }) => messageIdOf(message) === followed);
      follow(
        follower,
        chip?.pointAt(micros) ?? messages.placeOf(followed, micros),
        ways.layout.size,
        scale,
      );
    }
    shown.current = {
      view,
      chips,
      upcoming: state.upcoming,
      ways,
      micros,
      trajectory: bearing.trajectory,
      skipsFading,
      chosen,
      hasMessage: light?.hasMessage,
    };
  });

  const setHovered = (id: MessageId | null): void => {
    if (messageOf(session.store.getState().hover) === id) return;
    session.setHover(id === null ? null : { kind: 'message', id });
  };
  /**
   * Returns the message that a click on `target` would select. If several messages cover each other, the first click
   * selects the first of them, and each further click selects the next.
   */
  const messageAt = (target: EventTarget): MessageId | null => {
    const id = messageUnder(target);
    const stack = (id && pool.current?.stackAt(id, session.shownMicros())) || [];
    const selected = messageOf(session.store.getState().selection) ?? '';
    return stack[stack.indexOf(selected) + 1] ?? stack[0] ?? id;
  };
  const batchedMessageAt = (event: MouseEvent): MessageId | null =>
    pool.current?.batchedMessageAt(
      pointerToStagePoint(layer.current?.ownerSVGElement, event),
      session.shownMicros(),
    ) ?? null;

  return (
    <>
      <MessageShapes ref={templates} />
      {showsLinks && (
        <>
          <path ref={line} className={styles['way']} />
          {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: links are reached by keyboard in the inspector */}
          <path
            ref={target}
            className={styles['wayTarget']}
            aria-hidden="true"
            data-link="in use"
            onClick={(event) => {
              const links = pool.current?.linksInUse() ?? [];
              const pressed = clickedLink(event, links, ways.layout);
              if (pressed !== null) session.selectOnStage(pressed);
            }}
          />
        </>
      )}
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: M selects messages one by one from the keyboard */}
      <g
        ref={layer}
        className={styles['layer']}
        aria-hidden="true"
        data-small={isSmall}
        onPointerOver={({ target }) => setHovered(messageAt(target))}
        onPointerMove={(event) => {
          if (isCrowd(event.target)) setHovered(batchedMessageAt(event));
        }}
        onPointerOut={() => setHovered(null)}
        {...pressHandlers(session, (event) => messageAt(event.target) ?? batchedMessageAt(event))}
      />
    </>
  );
};
