import type { ReactNode } from 'react';
import { canShowWaitDiagram, showWaitDiagram } from '../../session/page/side-view.ts';
import { useContextSession } from '../../session/store.ts';
import { useWaitTime } from '../../session/view/use-wait-time.ts';
import { SMALL_FONT_SIZE } from '../labels/text-fit.ts';
import styles from './ClientCardWaitTime.module.css';
import type { CardStatusLine } from './card-layout.ts';
import type { ClientCardContent } from './client-appearance.ts';
import { layoutTimedStatus } from './timed-status.ts';

export interface ClientCardWaitTimeProps {
  readonly screen: ClientCardContent;
  readonly line: CardStatusLine;
  readonly icon: ReactNode;
  /** The status without a time, for when the time is withheld or has no room. */
  readonly children: ReactNode;
}

/** Draws a card's status with the request's duration. Clicking it opens the view of what the client waited for. */
export const ClientCardWaitTime = ({
  children,
  icon,
  line,
  screen: { card, last },
}: ClientCardWaitTimeProps) => {
  const session = useContextSession();
  const time = useWaitTime(last);
  const status = time === null ? null : layoutTimedStatus(card, line, time);
  if (status === null) return children;
  const { isCondensed, width, x, y } = status.text;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the client's menu has the same command
    <g
      className={styles['status']}
      data-tool={`${last.client} wait`}
      data-plain={!canShowWaitDiagram()}
      data-tip={`What ${last.client} waited for`}
      onClick={(event) => {
        event.stopPropagation();
        showWaitDiagram(session, last.id);
      }}
    >
      <rect x={line.x} y={y - 12} width={x + width - line.x} height={24} />
      {status.hasIcon && icon}
      <text
        x={x}
        y={y}
        fontSize={SMALL_FONT_SIZE}
        data-part="status"
        {...(isCondensed && { textLength: width, lengthAdjust: 'spacingAndGlyphs' })}
      >
        {status.words && `${status.words} `}
        <tspan>{time}</tspan>
      </text>
    </g>
  );
};
