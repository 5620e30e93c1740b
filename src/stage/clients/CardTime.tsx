import type { ReactNode } from 'react';
import { canShowWaitDiagram, showWaitDiagram } from '../../session/page/side-view.ts';
import { useContextSession } from '../../session/store.ts';
import { useWaitTime } from '../../session/view/use-wait-time.ts';
import { SMALL_TYPE } from '../labels/text-fit.ts';
import styles from './CardTime.module.css';
import type { StatusLine } from './card-layout.ts';
import type { ClientScreen } from './client-appearance.ts';
import { layoutTimedStatus } from './timed-status.ts';

export interface CardTimeProps {
  readonly screen: ClientScreen;
  readonly line: StatusLine;
  readonly icon: ReactNode;
  /** The status without a time, for when the time is withheld or has no room. */
  readonly children: ReactNode;
}

/** Draws a card's status with the request's duration. Clicking it opens the view of what the client waited for. */
export const CardTime = ({ children, icon, line, screen: { card, last } }: CardTimeProps) => {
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
        fontSize={SMALL_TYPE}
        data-part="status"
        {...(isCondensed && { textLength: width, lengthAdjust: 'spacingAndGlyphs' })}
      >
        {status.words && `${status.words} `}
        <tspan>{time}</tspan>
      </text>
    </g>
  );
};
