import type { ClientCard } from '../../narration/results.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import { REQUEST_ICONS } from '../../ui/request-icons.ts';
import { screenPart } from '../../ui/screen.tsx';
import { useChipPropsOfCopy } from '../chips/use-chip-props-of-copy.ts';
import type { ClientPlacement } from '../layout/client-placement.ts';
import type { ClientCardWaitTimeProps } from './ClientCardWaitTime.tsx';
import styles from './ClientGlyph.module.css';
import { type CardText, layoutCard } from './card-layout.ts';
import type { ClientCardContent } from './client-appearance.ts';

const CardTime = screenPart<ClientCardWaitTimeProps>(
  async () => (await import('./ClientCardWaitTime.tsx')).ClientCardWaitTime,
  ({ children }) => children,
);

const STATE_ICONS: Readonly<Record<ClientCard['state'], string>> = {
  waiting: 'M14 8a6 6 0 1 1-6-6',
  started: 'M2 8h12M9 3l5 5-5 5',
  done: 'm2 8.5 4 4 8-9',
  read: REQUEST_ICONS.read,
  refused: 'm3 3 10 10M13 3 3 13',
  unknown: 'M4.5 5.5a3.5 3.5 0 1 1 5 3.2Q8 9.4 8 10.5M8 14v.1',
};

const attributesOf = ({ isCondensed, part, size, text, width, x, y }: CardText) => ({
  className: styles['text'],
  'data-part': part,
  x,
  y,
  fontSize: size,
  children: text,
  ...(isCondensed && { textLength: width, lengthAdjust: 'spacingAndGlyphs' }),
});

/** A piece of text on a card. */
export const CardLabel = (text: CardText) => <text {...attributesOf(text)} />;

/**
 * Draws a value on a client's card in the colour of its write. Pointing at it highlights the servers' copies of that
 * value.
 */
const LinkedValue = ({ copy, text }: { readonly copy: Copy; readonly text: CardText }) => {
  const { color, isLit, onPointerEnter, onPointerLeave } = useChipPropsOfCopy(copy);
  return (
    <text
      {...attributesOf(text)}
      style={{ color }}
      data-value={copy.label}
      data-hovered={isLit}
      onPointerEnter={onPointerEnter}
      onPointerLeave={onPointerLeave}
    />
  );
};

interface ClientCardBodyProps {
  readonly screen: ClientCardContent;
  readonly queued: number;
  readonly place: ClientPlacement;
  /** The name of the client's region, if it is shown beside the client's name. Otherwise the empty string. */
  readonly region: string;
}

/** Draws the contents of a client's card: its last request or reply, and that request's state. */
export const ClientCardBody = ({ screen, queued, place, region }: ClientCardBodyProps) => {
  const { card, copies, last } = screen;
  const { icon, statusLine, texts } = layoutCard(last.client, card, queued, place, region);
  const status = texts.find(({ part }) => part === 'status');
  const stateIcon = (
    <path
      className={styles['state']}
      d={STATE_ICONS[card.state]}
      transform={`translate(${statusLine.x} ${statusLine.y - 11}) scale(0.8)`}
    />
  );
  return (
    <g className={styles['screen']} data-reply={card.state}>
      {texts.map((text) => {
        if (text === status) return null;
        const copy = copies[text.index ?? -1];
        const key = `${text.x} ${text.y}`;
        return copy ? (
          <LinkedValue key={key} copy={copy} text={text} />
        ) : (
          <CardLabel key={key} {...text} />
        );
      })}
      <CardTime screen={screen} line={statusLine} icon={stateIcon}>
        {status && <CardLabel {...status} />}
        {icon && stateIcon}
      </CardTime>
    </g>
  );
};
