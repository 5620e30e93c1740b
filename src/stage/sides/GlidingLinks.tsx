import { type ReactNode, useEffect, useLayoutEffect, useReducer, useRef } from 'react';
import { useOwnSession } from '../../session/store.ts';
import { translate } from '../../ui/svg-translate.ts';
import type { Lane } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { laneX, laneY, lineBetween } from '../links/lanes.ts';
import type { Glide } from './glide.ts';

/** Each line takes a layer of the compositor, and a larger mesh has too many. */
const MAX_COMPOSITED_SERVERS = 7;

const joinGlide = (glide: Glide, group: Element): void => {
  for (const link of group.querySelectorAll('g[data-link]')) {
    const [from = '', to = ''] = link.getAttribute('data-link')?.split('>') ?? [];
    const lineIn = (layout: StageLayout): Lane => lineBetween(layout, from, to);
    const middleIn = (layout: StageLayout) => ({
      x: laneX(lineIn(layout), 0.5),
      y: laneY(lineIn(layout), 0.5),
    });
    for (const path of link.querySelectorAll(':scope > path:not([aria-hidden])'))
      glide.stretch(path, lineIn);
    for (const mark of link.querySelectorAll<SVGGElement>('[role="button"]')) {
      const { e, f } = mark.transform.baseVal.getItem(0).matrix;
      glide.shift(mark, middleIn, translate(e, f));
    }
  }
};

interface GlidingLinksProps {
  readonly glide: Glide | null;
  readonly layout: StageLayout;
  readonly isMesh: boolean;
  /** Draws the links in a layout. */
  readonly children: (layout: StageLayout) => ReactNode;
}

/** Takes the links along with a glide: a small mesh on the compositor, and any other frame by frame. */
export const GlidingLinks = ({ children, glide, isMesh, layout }: GlidingLinksProps) => {
  const { dropsFrames } = useOwnSession();
  const group = useRef<SVGGElement>(null);
  const isComposited = isMesh && layout.points.size - layout.clients.size <= MAX_COMPOSITED_SERVERS;
  // Late frames would leave the lines behind their servers, so they wait for the arrival.
  const isHidden = glide !== null && !isComposited && dropsFrames();
  const isRedrawn = glide !== null && !isComposited && !isHidden;
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  useLayoutEffect(() => {
    if (glide && isComposited && group.current) joinGlide(glide, group.current);
  }, [glide, isComposited]);
  useEffect(() => {
    if (!isRedrawn) return;
    const frame = requestAnimationFrame(() => renderAgain());
    return () => cancelAnimationFrame(frame);
  });
  return (
    <g ref={group} visibility={isHidden ? 'hidden' : undefined}>
      {children(isRedrawn ? glide.layout : layout)}
    </g>
  );
};
