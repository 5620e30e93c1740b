import { Arrow, LabelPill } from '../labels/Marks.tsx';
import styles from './ByHandOverlay.module.css';
import type { PlacedMessageButton } from './button-layout.ts';
import type { MessageButtonPosition } from './candidate-places.ts';
import type { MessageRoute } from './list-marks.ts';

interface RouteProps extends MessageRoute {
  readonly place?: MessageButtonPosition;
  readonly isLit?: boolean;
}

const Route = ({ isLit = false, lanes, place, principal: { colour, state } }: RouteProps) => (
  <g
    className={styles['route']}
    color={colour}
    data-state={state}
    data-broadcast={lanes.length > 1}
    data-links={lanes.map(({ from, to }) => `${from}→${to}`).join(' ')}
    data-lit={isLit}
  >
    {lanes.map(({ lane, to }) => (
      <Arrow key={to} lane={lane} />
    ))}
    {place?.anchor && (
      <>
        <line x1={place.anchor.x} y1={place.anchor.y} x2={place.centre.x} y2={place.centre.y} />
        <circle cx={place.anchor.x} cy={place.anchor.y} r={4} />
      </>
    )}
  </g>
);

/** Draws a message's name in the SVG, under its HTML button, because a saved picture contains only the SVG. */
const Name = ({ place: { centre, label, text }, principal }: PlacedMessageButton) => {
  const { colour, state } = principal;
  const name = [state === 'lost' && '×', text, label.count].filter(Boolean).join(' ');
  return (
    <g className={styles['name']} color={colour} data-state={state}>
      {name && <LabelPill centre={centre} text={name} />}
    </g>
  );
};

interface MessageRoutesProps {
  readonly marks: readonly PlacedMessageButton[];
  /** The routes of the messages that have no mark. */
  readonly arrows: readonly MessageRoute[];
  /** The route to emphasise. It is drawn over the others. */
  readonly lit: MessageRoute | undefined;
}

/** Draws the arrows of By hand mode's messages, and the names of those that have a mark. */
export const MessageRoutes = ({ arrows, lit, marks }: MessageRoutesProps) => {
  const shown = marks.filter(({ principal }) => principal.state !== 'delivered');
  // With `data-state` inside a `:has()`, a change of any element's state would restyle whole panels.
  const hasDelivered = [...arrows, lit].some((each) => each?.principal.state === 'delivered');
  return (
    <g
      className={styles['routes']}
      data-has-lit={lit !== undefined}
      data-has-delivered={hasDelivered}
    >
      {[...arrows, ...shown].map((each) => (
        <Route key={each.principal.id} {...each} />
      ))}
      {lit && <Route {...lit} isLit />}
      {shown.map((each) => (
        <Name key={each.id} {...each} />
      ))}
    </g>
  );
};
